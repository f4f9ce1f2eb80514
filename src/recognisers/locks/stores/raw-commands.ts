/** Reads Redis commands that are sent as a list of words: `sendCommand(['SET', key, owner, 'NX'])`, `call('DEL', key)`. */
import { RAW_COMMAND_METHOD } from '../../../link/heuristics/index.ts';
import { argumentIds } from '../../../link/ir/index.ts';
import { callees, textOf, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import { isUnresolvedCallee } from '../../../models/summaries/index.ts';
import type { Primitive } from '../model/acquisition.ts';
import { UNRESOLVED_TTL } from '../model/site-fields.ts';
import { elementsOrSelf } from '../model/syntax.ts';
import { ttlFromValue } from './ttl-values.ts';

/** The arguments of the command, if the call sends it. The list form `set([key, owner, 'NX'])` counts too. */
export function rawCommand(program: Program, ref: CallRef, command: 'set' | 'del'): readonly Ref[] | undefined {
  const { unit, call, frame } = ref;
  const name = unit.callName(call);
  if (name !== command && !RAW_COMMAND_METHOD.test(name)) return undefined;
  const words = argumentIds(call).flatMap((id) => elementsOrSelf(unit, id));
  const isListForm = name === command && words.length !== call.arguments.length;
  const startsWithCommand = name !== command && textOf(unit.value(words[0]))?.toLowerCase() === command;
  if (!isListForm && !startsWithCommand) return undefined;
  const mayBeCache = callees(program, ref).every((callee) =>
    callee.is === 'operation' ? callee.library.category === 'cache' : isUnresolvedCallee(callee),
  );
  return mayBeCache ? words.slice(startsWithCommand ? 1 : 0).map((id) => ({ unit, id, frame })) : undefined;
}

/** The parts of a raw `SET key owner NX`, with the TTL that follows `PX` or `EX`. */
export function rawSetNx(program: Program, ref: CallRef): Pick<Primitive, 'key' | 'owner' | 'ttl'> | undefined {
  const [key, owner, ...options] = rawCommand(program, ref, 'set') ?? [];
  const values = options.map((option) => program.evaluate(option));
  const flags = values.map((value) => (value.is === 'constant' ? String(value.value).toUpperCase() : undefined));
  if (!flags.includes('NX')) return undefined;
  const ttlFlag = flags.findIndex((flag) => flag === 'PX' || flag === 'EX');
  const duration = ttlFlag < 0 ? undefined : values[ttlFlag + 1];
  const isNxOnlyOption = flags.length === 1;
  if (duration === undefined) return { key, owner, ttl: isNxOnlyOption ? { kind: 'none' } : UNRESOLVED_TTL };
  // Raw commands send numbers as strings.
  const amount = duration.is === 'constant' ? { ...duration, value: Number(duration.value) } : duration;
  return { key, owner, ttl: ttlFromValue(amount, flags[ttlFlag] === 'PX' ? 'ms' : 's') };
}
