/** Does each attempt save an entity of its own? */
import { SAVE_ENTITY_METHOD, SURROGATE_KEY } from '../../../link/heuristics/index.ts';
import { schemaName } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { runsInAttempt, type Attempt } from '../requests/fresh-values.ts';
import { hasAssignedPrimaryKey } from '../statements/models.ts';
import { creationOfEntity, savedEntity, type Access } from '../statements/operation.ts';
import { isRowStore } from '../statements/store.ts';
import { knownColumns } from './new-row.ts';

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

/** Whether the library or the code gives the entity its id. One that the database makes is lost with the reply. */
export function hasIdBeforeSave(program: Program, save: Access): boolean {
  const { ref, callee } = save;
  return (
    callee.library.traits?.constructsWithId === true ||
    knownColumns(program, save).some(({ name }) => SURROGATE_KEY.test(schemaName(name))) ||
    hasAssignedPrimaryKey(program, ref, callee.on)
  );
}
