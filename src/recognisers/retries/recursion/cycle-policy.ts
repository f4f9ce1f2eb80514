/** The limit and the delay of a recursive or timer-driven retry. */
import { locate, type FileUnit } from '../../../link/ir/index.ts';
import { argumentAt, type Frame, type Program } from '../../../link/values/index.ts';
import { operationsOf } from '../loops/call-facts.ts';
import { attemptsOf, type FlagTest } from '../policy/attempts.ts';
import { delayOf, type DelayAndJitter, type Timer } from '../policy/delay.ts';
import { cycleFrame, wrappedTimer } from './callback-runners.ts';
import type { Cycle } from './cycles.ts';
import { pathsWithLeadingPauses } from './leading-pauses.ts';
import type { RecursiveRetry } from './recognise.ts';

export function cycleBound(
  program: Program,
  { unit, cycle, iteration, failurePaths }: RecursiveRetry,
  frame?: Frame,
  isNoLimit?: FlagTest,
): ReturnType<typeof attemptsOf> {
  return attemptsOf(program, iteration, { unit, frame: cycleFrame(program, unit, cycle, frame) }, failurePaths, undefined, isNoLimit);
}

export function cycleDelay(program: Program, retry: RecursiveRetry, frame?: Frame): DelayAndJitter {
  const { unit, cycle, iteration } = retry;
  return delayOf(
    program,
    iteration,
    { unit, frame: cycleFrame(program, unit, cycle, frame) },
    pathsWithLeadingPauses(program, retry),
    closingTimer(program, unit, cycle),
  );
}

/** The timer that closes the cycle: a library's timer, a project wrapper, or an unresolved `setTimeout(callback, ms)`. */
export function closingTimer(program: Program, unit: FileUnit, { closing: { call, trigger } }: Cycle): Timer | undefined {
  if (trigger !== 'timer' || call === undefined) return undefined;
  const ref = { unit, call };
  const location = locate(unit, call.span);
  const libraryTimer = operationsOf(program, ref).find((operation) => operation.is === 'delay');
  if (libraryTimer !== undefined) return { duration: argumentAt(ref, libraryTimer.duration.argument), at: location };
  const [wrapper] = call.arguments.flatMap((_, index) => wrappedTimer(program, ref, index) ?? []);
  return { duration: wrapper === undefined ? argumentAt(ref, 1) : wrapper.duration, at: location };
}
