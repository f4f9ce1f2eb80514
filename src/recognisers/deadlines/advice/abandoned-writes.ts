/** Recognises writes that a timeout makes unsafe, because the server may still complete them while the caller sees a failure. */
import { libraryCalleeOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { operationsByCallers } from '../../../models/summaries/index.ts';
import { hazardOfCall, type Hazard } from '../model/hazard.ts';
import { hasStableKey, isIdempotent, possibleWrites } from './request-effects.ts';

/** The precondition that a timeout on a possible write violates. Even one that is safe to repeat may be undone after it succeeded. */
export function violatedByWrite(program: Program, ref: CallRef, reported: CallRef): Hazard | undefined {
  const callee = libraryCalleeOf(program, ref) ?? operationsByCallers(program, ref)[0];
  if (callee?.operation.is !== 'remote-call') return undefined;
  const writes = possibleWrites(program, ref, callee);
  if (writes.length === 0) return undefined;
  const hazard = hazardOfCall('no-keyless-write', ref, reported);
  const isSafeToRepeat = (write: CallRef): boolean => isIdempotent(program, write, callee) || hasStableKey(program, write, callee);
  return writes.every(isSafeToRepeat) ? { ...hazard, isGuess: true } : hazard;
}
