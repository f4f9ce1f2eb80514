/** Is an ephemeral node a lock? Registrations and elections create such nodes too, so only names tell them apart. */
import { mentionsLeader, mentionsLock } from '../../../link/heuristics/index.ts';
import { enclosingClassName, functionAndParents } from '../../../link/ir/index.ts';
import type { CallRef, OperationCallee, Program } from '../../../link/values/index.ts';
import { argumentsAt, keyText } from '../../../models/side-effects/index.ts';
import { hasLeaseMode } from '../model/lease-modes.ts';

/** `zk.create('/locks/stock', CreateMode.EPHEMERAL, …)` */
export function createsLockNode(program: Program, ref: CallRef, { library, name }: OperationCallee): boolean {
  const lease = library.leases?.find((facts) => facts.member === name);
  if (lease?.modes === undefined) return false;
  const { unit, call } = ref;
  const [path] = argumentsAt(ref);
  if (path === undefined || !hasLeaseMode(program, ref, lease)) return false;
  const functions = functionAndParents(unit, call.function).map(({ name }) => name ?? '');
  const names = [keyText(program, path).words, enclosingClassName(unit, call.function), ...functions];
  return names.some(mentionsLock) && !names.some(mentionsLeader);
}
