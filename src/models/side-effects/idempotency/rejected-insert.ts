/** Is the row of a redelivered event rejected? This adds what the handler shows to the answer of the declared keys. */
import { EXTERNAL_ID_COLUMN, REFERENCE_COLUMN, SURROGATE_KEY } from '../../../link/heuristics/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { schemaName } from '../../../link/sql/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Certainty } from '../holds/connections.ts';
import type { SideEffect } from '../side-effect.ts';
import { reliesOnKey } from '../statements/unique.ts';
import { knownColumns, repeatsValue } from './new-row.ts';
import { rejectionByUniqueKey } from './unique-key.ts';

export const isRejectedAsDuplicate = defineQuery((program: Program, insert: SideEffect): Certainty => {
  // Firestore's `add` makes an id, and a collection has no other key.
  if (insert.callee.name === 'add') return 'no';
  const { rejects } = rejectionByUniqueKey(program, insert);
  const columns = knownColumns(program, insert);
  const kept = columns.filter((column) => repeatsValue(program, insert, column) !== 'no').map(({ name }) => schemaName(name));
  // The whole path from the handler is known, so an id that is not generated on it comes from the event.
  if (kept.some((name) => SURROGATE_KEY.test(name))) return 'yes';
  if ((rejects === 'unseen' || columns.length === 0) && insert.guard === 'unique-key') return 'yes';
  if (rejects === 'unseen') return columns.length === 0 || kept.some(mayIdentifyEvent) ? 'maybe' : 'no';
  return rejects === 'no' && reliesOnKey(program, insert.ref, insert.statement) ? 'maybe' : rejects;
});

export const mayIdentifyEvent = (column: string): boolean => EXTERNAL_ID_COLUMN.test(column) || REFERENCE_COLUMN.test(column);
