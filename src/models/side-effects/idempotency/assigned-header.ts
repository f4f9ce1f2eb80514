/** Key headers that are assigned, as in `if (key) headers['Idempotency-Key'] = key`, and the requests that may get them. */
import { flowsFrom, sourcesOf } from '../../../link/dataflow/index.ts';
import { EXPLICIT_KEY_HEADER, PER_OPERATION_KEY } from '../../../link/heuristics/index.ts';
import { ALIAS, argumentIds, callsNamed, OBJECT, usesOfValue } from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionId, Value, ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { callPathOf, textOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../calls/index.ts';

/** The calls that are passed the headers. 'any' if no request is, as with an interceptor or a client's defaults. */
type Receivers = readonly CallEvent[] | 'any';

export const isKeyName = (name: unknown): boolean => typeof name === 'string' && PER_OPERATION_KEY.test(name);

/** Unlike `this.idempotencyStore`, or the Redis key `idempotency:1`. */
const isKeyHeader = (name: string): boolean => EXPLICIT_KEY_HEADER.test(name) || (name.includes('-') && isKeyName(name));

/** Whether the file of the request or of a caller assigns a key header that may reach the request. */
export function assignsKeyHeader(program: Program, ref: CallRef): boolean {
  const units = new Set([ref.unit]);
  for (let at = ref.frame; at !== undefined; at = at.caller) for (const passed of at.arguments) units.add(passed.ref.unit);
  return [...units]
    .flatMap((unit) => assignmentsIn(program, unit))
    .some((receivers) => receivers === 'any' || callPathOf(ref).some(({ call }) => receivers.includes(call)));
}

/** Whether the file assigns a key header outside any request, as a hook does. */
export function assignsKeyHeaderInHook(program: Program, unit: FileUnit): boolean {
  return assignmentsIn(program, unit).includes('any');
}

const assignmentsIn = defineQuery((program: Program, unit: FileUnit): readonly Receivers[] => [
  ...[...unit.index.memberWrites].flatMap(([headers, writes]) =>
    writes.filter(({ property }) => isKeyHeader(String(property))).map((write) => receiversOf(program, unit, headers, write.function)),
  ),
  ...callsNamed(unit, ['set', 'append', 'setHeader', 'header'])
    .filter((call) => isKeyHeader(textOf(unit.argument(call, 0)) ?? ''))
    .map((call) => receiversOf(program, unit, unit.receiverId(call), call.function)),
]);

function receiversOf(program: Program, unit: FileUnit, headers: ValueId | undefined, writer: FunctionId): Receivers {
  const { ids, values } = sourcesOf(unit, headers, { edges: [...ALIAS, 'member'] });
  if (values.some(({ kind }) => kind === 'this')) return 'any';
  const path = values.flatMap((value) => (value.kind === 'member' ? [value.property] : []));
  // A call that is given `config.baseURL` does not get `config.headers`.
  const isOtherPart = (value: Value): boolean => value.kind === 'member' && !path.includes(value.property) && !isKeyName(value.property);
  const passedTo = (holders: readonly ValueId[], skips?: typeof isOtherPart): readonly CallEvent[] =>
    unit.facts.calls.filter(
      (call) =>
        flowsFrom(unit, [call.callee, ...argumentIds(call)], {
          edges: [...ALIAS, ...OBJECT, 'member', 'argument', 'receiver'],
          barrier: (value, id) => id !== call.callee && skips?.(value) === true,
          matches: (_value, id) => holders.includes(id),
        }).found,
    );
  const sends = (call: CallEvent): boolean =>
    reachOfCall(program, { unit, call }).calls.some(({ callee }) => callee.library.category === 'http');
  const direct = passedTo(ids, isOtherPart);
  const isReturned = ids.some((id) => usesOfValue(unit, id).some((use) => use.as === 'return'));
  if (!isReturned && direct.some(sends)) return direct;
  // A helper that builds the headers returns them.
  const built = passedTo(callsNamed(unit, [unit.function(writer)?.name ?? []].flat()).map(({ result }) => result));
  return built.some(sends) ? [...direct, ...built] : 'any';
}
