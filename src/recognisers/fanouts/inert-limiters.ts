/** Calls of a concurrency limiter that cannot limit the work of a fan-out. */
import { dominates, functionAndParents, rootOf } from '../../link/ir/index.ts';
import { argument, isInfinite, libraryCallees, type CallRef, type Program } from '../../link/values/index.ts';

/** `work` is a call on the path to the remote call, and `gathering` is the `Promise.all`. */
export function isInertLimiter(program: Program, limiter: CallRef, work: CallRef, gathering: CallRef): boolean {
  if (createsLimiter(program, limiter)) return true;
  const { unit, call } = limiter;
  // `const reply = fetch(url); limit(() => reply)`
  if (unit === work.unit && dominates(unit, work.call, call)) return true;
  const origin = unit.callOf(rootOf(unit.facts, call.callee));
  const creation = origin && { unit, call: origin };
  if (creation === undefined || !createsLimiter(program, creation)) return false;
  const isShared =
    unit === gathering.unit && functionAndParents(unit, gathering.call.function).some(({ id }) => id === creation.call.function);
  const isCreatedPerElement = creation.call.function === call.function && !isShared;
  return isCreatedPerElement || isUnlimited(program, creation);
}

/** `pLimit(5)` limits nothing until its result is called. */
function createsLimiter(program: Program, ref: CallRef): boolean {
  return libraryCallees(program, ref).some(
    ({ operation }) => operation.is === 'limit' && operation.returns !== undefined && operation.runs === undefined,
  );
}

function isUnlimited(program: Program, creation: CallRef): boolean {
  const concurrency = argument(program, creation, 0);
  return concurrency !== undefined && isInfinite(concurrency);
}
