/** Does each attempt save an entity of its own? */
import { SAVE_ENTITY_METHOD } from '../../../link/heuristics/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { runsInAttempt, type Attempt } from '../requests/fresh-values.ts';
import { creationOfEntity, savedEntity, type Access } from '../statements/operation.ts';
import { isRowStore } from '../statements/store.ts';

/** Where the saved entity is made. Undefined for any other write, and for an entity that was loaded or is not traced. */
export function originOfSavedEntity(program: Program, { ref, callee }: Access, attempt: Attempt): 'attempt' | 'earlier' | undefined {
  if (!SAVE_ENTITY_METHOD.test(callee.name) || !isRowStore(program, ref, callee)) return undefined;
  const entity = savedEntity(program, ref);
  const creation = entity && creationOfEntity(entity);
  if (entity === undefined || creation === undefined) return undefined;
  // A job or a workflow builds its objects again.
  const startsAfresh = attempt.isJob === true || attempt.isReplayed !== undefined;
  return startsAfresh || runsInAttempt(entity.unit, creation, attempt) ? 'attempt' : 'earlier';
}
