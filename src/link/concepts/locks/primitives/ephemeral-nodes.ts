/** Is an ephemeral node a lock? Registrations and elections create such nodes too, so only names tell them apart. */
import { leases } from '../../../../catalog/index.ts';
import { mentionsLeader } from '../../../heuristics/lock-leadership.ts';
import { mentionsLock } from '../../../heuristics/lock-names.ts';
import { enclosingClassName } from '../../../ir/class-around.ts';
import { functionName } from '../../../ir/functions.ts';
import { keyText } from '../../../summaries/side-effects/key-text.ts';
import type { CallRef } from '../../../values/abstract.ts';
import type { OperationCallee } from '../../../values/callee.ts';
import type { Program } from '../../../values/program.ts';
import { wordOf } from '../../../values/words.ts';
import { functionChain } from '../model/position.ts';
import { argumentRefs } from '../model/syntax.ts';

/** `zk.create('/locks/stock', CreateMode.EPHEMERAL, …)` */
export function createsLockNode(program: Program, ref: CallRef, { library, name }: OperationCallee): boolean {
  const modes = leases.find((facts) => facts.library === library.id && facts.member === name)?.modes;
  if (modes === undefined) return false;
  const { unit, call } = ref;
  const [path, ...others] = argumentRefs(ref);
  const isEphemeral = others.some((given) => {
    const value = program.evaluate(given);
    return Object.entries(modes).some(
      ([word, mode]) => wordOf(unit, given.id) === word || (value.is === 'constant' && value.value === mode),
    );
  });
  if (path === undefined || !isEphemeral) return false;
  const functions = functionChain(unit, call.function).map((id) => functionName(unit, id));
  const names = [keyText(program, path).words, enclosingClassName(unit, call.function), ...functions];
  return names.some(mentionsLock) && !names.some(mentionsLeader);
}
