/**
 * Refines the policy of a function such as `fetchWithRetry(url, attempts, delay)` with the arguments of its callers.
 * `inBody` is the result for the body alone. `analyse` repeats that analysis with the arguments (the frame) of one caller.
 */
import { isUnexportedFunction, type CallEvent, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import { callees, type Frame, type Program } from '../../../link/values/index.ts';
import type { DelayAndJitter } from './delay.ts';
import { outsideCallersOf } from './nested-functions.ts';

type Attempts = RetryConstruct['attempts'];
type Purpose = RetryConstruct['purpose'];

const SET_BY_CALLERS: Unknown = { kind: 'unknown', reason: 'its callers set the delay' };

/** A function does not lack backoff or jitter if a caller can turn it on. */
export function delayFromCallers(
  program: Program,
  unit: FileUnit,
  fn: FunctionId,
  inBody: DelayAndJitter,
  analyse: (frame: Frame) => DelayAndJitter,
): DelayAndJitter {
  const lacksBackoff = inBody.delay.kind === 'constant' || inBody.delay.kind === 'none';
  const lacksJitter = inBody.jitter.kind === 'no';
  if ((!lacksBackoff && !lacksJitter) || unit.function(fn)?.parameters.length === 0) return inBody;
  const perCaller = callerFrames(program, unit, fn).map(analyse);
  const noCallerPassesDelay = perCaller.length > 0 && perCaller.every(({ delay }) => delay.kind === 'none');
  if (inBody.delay.kind === 'constant' && noCallerPassesDelay) return { ...inBody, delay: { kind: 'none' } };

  const jitter = lacksJitter && perCaller.some((caller) => caller.jitter.kind === 'yes') ? SET_BY_CALLERS : inBody.jitter;
  const backoff = perCaller.find(({ delay }) => delay.kind === 'growing')?.delay;
  if (!lacksBackoff || backoff === undefined) return { delay: inBody.delay, jitter };
  // With the default `base = 0`, the growth of `base * 2 ** attempt` shows only when a caller passes a base.
  return { delay: inBody.delay.kind === 'none' ? backoff : SET_BY_CALLERS, jitter };
}

/** Resolves the count of `attempt < max`, where `max` is a parameter, to the highest count that a caller passes. */
export function attemptsFromCallers(
  program: Program,
  unit: FileUnit,
  fn: FunctionId,
  inBody: Attempts,
  analyse: (frame: Frame) => Attempts,
): Attempts {
  if (inBody.kind !== 'finite' || inBody.by !== 'count' || inBody.count !== undefined) return inBody;
  const frames = callerFrames(program, unit, fn);
  if (frames.length === 0) return inBody;
  const countFor = (frame: Frame): number | undefined => {
    const attempts = analyse(frame);
    return attempts.kind === 'finite' ? attempts.count : undefined;
  };
  if (frames.every((frame) => (countFor(frame) ?? Infinity) <= 1)) return { ...inBody, count: 1 };
  if (frames.every((frame) => analyse(frame).kind === 'endless')) return { kind: 'endless' };
  // Code outside the project may pass a higher count to a public function. The callers of a method are assumed to be known.
  const mayHaveOtherCallers = !isUnexportedFunction(unit, fn) && unit.function(fn)?.kind !== 'method';
  if (mayHaveOtherCallers) return inBody;
  const counts = frames.map(countFor);
  return counts.every((count) => count !== undefined) ? { ...inBody, count: Math.max(...counts) } : inBody;
}

/** In `find(client, query)`, a retried call on `client` is remote if some caller passes a known client. */
export function purposeFromCallers(
  program: Program,
  unit: FileUnit,
  fn: FunctionId,
  inBody: Purpose,
  retried: readonly CallEvent[],
): Purpose {
  if (inBody !== 'unknown' || unit.function(fn)?.parameters.length === 0) return inBody;
  const isRemoteFor = (frame: Frame): boolean =>
    retried.some((call) =>
      callees(program, { unit, call, frame }).some((callee) => callee.is === 'operation' && callee.operation.is === 'remote-call'),
    );
  return callerFrames(program, unit, fn).some(isRemoteFor) ? 'remote' : inBody;
}

function callerFrames(program: Program, unit: FileUnit, id: FunctionId): readonly Frame[] {
  const fn = { is: 'function', unit, function: id } as const;
  return outsideCallersOf(program, fn).flatMap((caller) => program.frame(fn, caller) ?? []);
}
