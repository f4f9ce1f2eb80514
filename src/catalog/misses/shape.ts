/** The members and the evidence that the facts about misses share with the lab. */
import type { Evidence } from '../schema.ts';

/** The members under which some driver gives a count. */
export const countMembers: readonly string[] = [
  ...['length', 'count', 'rowCount', 'changes', 'affected', 'affectedRows', 'changedRows', 'rowsAffected'],
  ...['numUpdatedRows', 'numDeletedRows', 'numAffectedRows', 'numChangedRows', 'numInsertedOrUpdatedRows'],
  ...['n', 'nModified', 'matchedCount', 'modifiedCount', 'deletedCount', 'upsertedCount', 'insertedCount'],
];

/** The members under which some driver gives rows or further counts. */
export const rowMembers: readonly string[] = ['rows', 'raw', 'recordset', 'results', 'meta'];

/** The lab reads each of these on every result, so one that a shape omits is undefined. Any other member is unknown. */
export const probedMembers: readonly string[] = [...countMembers, ...rowMembers, 'acknowledged', 'ok', 'value', 'upsertedId'];

/** Evidence from trials of `npm run lab -- misses`, each named `driver#trial`. */
export function proven(...trials: readonly string[]): readonly Evidence[] {
  return trials.map((trial) => ({ kind: 'proven', result: `lab/misses/results/${trial.replace('#', '.json#')}` }));
}
