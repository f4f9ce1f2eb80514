/**
 * Does a function acquire a lock for its callers, or for itself? It is a wrapper if it runs a caller's function under the lock,
 * as `withLock(key, work)` does, or returns with the lock held, as `acquire(key)` does.
 */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { isAcquireName } from '../../../link/heuristics/index.ts';
import { ALIAS, callsWithin, enclosing, functionName, isBefore, isInCatch, startsAfter } from '../../../link/ir/index.ts';
import type { Enclosure, FunctionId } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { electsLeader } from '../leadership/election.ts';
import type { Acquisition, Wrapper } from '../model/acquisition.ts';
import { callsAfter, isInBranch } from '../model/position.ts';
import { returnedValues } from '../model/results.ts';
import { immediateReleases, releasesInFunction } from '../releases/release-calls.ts';
import { escapesToCaller, returnsConnection } from './escape.ts';
import { parameterRunAfter, parameterRunAsCallback, parameterRunBy } from './section-parameters.ts';

/** Classifies function `id` by an acquiring call in its body or in one of its callbacks. */
export function classifyWrapper(program: Program, ref: CallRef, acquisition: Acquisition, id: FunctionId): Wrapper | undefined {
  const { unit, call } = ref;
  const { primitive, callback, via } = acquisition;
  // An election is judged where it is written, not at callers.
  if (electsLeader(program, ref, primitive)) return undefined;
  const acquires: Wrapper = { kind: 'acquires', call, unit, inner: via && acquisition };
  const section = callback === undefined ? parameterRunAfter(program, ref, id) : parameterRunAsCallback(program, unit, id, callback);
  const runsSection: Wrapper | undefined = section && { ...acquires, kind: 'runs-section', section };
  if (callback !== undefined) return runsSection;
  if (isThrottle(program, ref, acquisition, id)) return undefined;
  if (call.function === id && section === undefined && returnsReleaseClosure(program, ref, acquisition)) return acquires;
  // A transaction lock has no release, so it outlives the function unless that runs the section itself.
  const staysHeld = primitive.facts.scope === 'transaction' ? section === undefined : isHeldOnReturn(program, ref, acquisition);
  if (!staysHeld) return runsSection;
  return escapesToCaller(program, ref, primitive, id) ? acquires : undefined;
}

/** `if (idle) { await del(key); return; } await work();` lets the key expire after the work, to delay the next run. */
function isThrottle(program: Program, ref: CallRef, acquisition: Acquisition, id: FunctionId): boolean {
  const { unit, call } = ref;
  const { facts, operation } = acquisition.primitive;
  if (facts.scope !== 'lease' || operation.is === 'lock') return false;
  const releases = releasesInFunction(program, ref, acquisition);
  const sectionCall = callsAfter(unit, call, id).find((later) => parameterRunBy(program, unit, id, [later]) !== undefined);
  if (sectionCall === undefined || releases.length === 0) return false;
  return releases.every(
    (release) =>
      release.function === sectionCall.function && isBefore(release, sectionCall) && enclosing(unit, release).some(isExitingBranch),
  );
}

function isExitingBranch({ region, block }: Enclosure): boolean {
  return region.kind === 'branch' && ['return', 'throw', 'continue'].includes(block.at(-1)?.kind ?? '');
}

/** `return () => lock.release()`, also inside an object. The caller decides when the lock ends. */
function returnsReleaseClosure(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  const { unit, call } = ref;
  const releases = releasesInFunction(program, ref, acquisition);
  return flowsFrom(unit, returnedValues(unit, call.function), {
    edges: [...ALIAS, 'property'],
    matches: (value) => value.kind === 'function' && callsWithin(unit, value.function).some((inner) => releases.includes(inner)),
  }).found;
}

/** Whether the function does not release the lock, or is an `acquire` that releases only when its own setup fails. */
function isHeldOnReturn(program: Program, ref: CallRef, acquisition: Acquisition): boolean {
  const { unit, call } = ref;
  const releases = immediateReleases(program, ref, acquisition).filter((release) => startsAfter(release, call));
  if (releases.length === 0) return true;
  const isAcquirer = isAcquireName(functionName(unit, call.function)) || returnsConnection(ref, acquisition.primitive);
  if (!isAcquirer || parameterRunAfter(program, ref, call.function) !== undefined) return false;
  return releases.every((release) => isInCatch(unit, release) || isInBranch(unit, release));
}
