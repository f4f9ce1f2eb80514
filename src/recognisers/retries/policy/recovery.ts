/** Recognises failure paths that remove the cause of the failure. The next call differs from the failed one, so it is not a retry. */
import {
  AMBIGUOUS_OUTCOME_ERROR,
  CREDENTIALS_ERROR,
  LOST_RACE_ERROR,
  NOT_FOUND_ERROR,
  STALE_INPUT_ERROR,
  TRANSIENT_ERROR,
} from '../../../link/heuristics/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { isNullish, type Program } from '../../../link/values/index.ts';
import { areLocalErrorCodes, failureKeywords, UNNAMED_FILTER } from '../conditions/keywords.ts';
import type { Path } from '../conditions/path.ts';
import type { Cycle } from '../recursion/cycles.ts';

/**
 * `if (error.code === 'IndexExists') await dropIndex();`: a remote call repairs one specific error, and the code repeats at once.
 * A local error such as `EBUSY` also matches, because repeating after it puts no load on another service.
 */
export function repairsFailure(program: Program, unit: FileUnit, path: Path): boolean {
  if (path.failure === undefined) return false;
  const words = failureKeywords(program, unit, path);
  const repairsAtOnce = path.failure.by === 'catch' && path.repaired && path.waits.length === 0;
  const namesRepairableError = words.some((word) => word !== UNNAMED_FILTER) && !words.some(errorMayPersist);
  return (repairsAtOnce && namesRepairableError) || areLocalErrorCodes(words);
}

/** Whether the word names an error that may persist whatever the client does. Even new credentials may be rejected again. */
export function errorMayPersist(word: string): boolean {
  return TRANSIENT_ERROR.test(word) || AMBIGUOUS_OUTCOME_ERROR.test(word) || CREDENTIALS_ERROR.test(word);
}

/** `if (isDuplicateKey(error)) return findOrCreate(key);`: another writer won a race, and the next call reads the new state. */
export function restartsAfterLostRace(program: Program, unit: FileUnit, path: Path): boolean {
  return catchesError(program, unit, path, LOST_RACE_ERROR);
}

/** `if (isExpired(error)) return list(undefined);`: the recursive call omits the argument that was rejected. */
export function omitsRejectedArgument(program: Program, unit: FileUnit, { start, closing: recursiveCall }: Cycle, path: Path): boolean {
  const callsItself = recursiveCall.trigger === 'call' && recursiveCall.to === start;
  if (!callsItself || !catchesError(program, unit, path, STALE_INPUT_ERROR)) return false;
  const { call } = recursiveCall;
  if (call === undefined || call.arguments.some(({ spread }) => spread)) return false;
  return (unit.function(start)?.parameters ?? []).some(({ optional }, index) => {
    const argument = call.arguments[index];
    return argument === undefined ? optional : isNullish(program.evaluate({ unit, id: argument.value }));
  });
}

/** `if (isExpired(error)) { cursor = undefined; continue; }`: the loop clears the variable that was rejected. */
export function clearsRejectedVariable(program: Program, unit: FileUnit, path: Path): boolean {
  const clearsVariable = [...path.flags].some(([binding, isTruthy]) => {
    const reassignments = unit.binding(binding)?.writes.slice(1) ?? [];
    return !isTruthy && reassignments.some(({ value }) => isNullish(program.evaluate({ unit, id: value })));
  });
  return clearsVariable && catchesError(program, unit, path, STALE_INPUT_ERROR);
}

/** `if (error instanceof NotFound) return create();`, where `create` then repeats the lookup. A path that waits first is a retry. */
export function createsMissingResource(
  program: Program,
  unit: FileUnit,
  { chain: intermediateCalls, closing: recursiveCall }: Cycle,
  path: Path,
): boolean {
  const callsOtherFunction = intermediateCalls.length > 0 && recursiveCall.trigger === 'call';
  if (!callsOtherFunction || path.failure === undefined || path.waits.length > 0) return false;
  return failureKeywords(program, unit, path).some((word) => NOT_FOUND_ERROR.test(word));
}

/** Whether the path goes through a catch clause and tests for an error whose code, class or message matches. */
function catchesError(program: Program, unit: FileUnit, path: Path, pattern: RegExp): boolean {
  return path.failure?.by === 'catch' && failureKeywords(program, unit, path).some((word) => pattern.test(word));
}
