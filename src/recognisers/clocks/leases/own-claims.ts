/** A query that selects only this machine's claims has the same clock on both sides of its comparison. */
import { literalProperties, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { literalFieldsIn } from '../code/fields.ts';
import type { QueryCondition } from '../comparisons/in-filters.ts';

/** Matches `{ host: hostname(), lockedAt: { $lt: cutoff } }`, if the claim writes `{ host: hostname(), lockedAt: now }`. */
export function selectsOwnClaims(unit: FileUnit, { container: filter, column }: QueryCondition): boolean {
  const hostColumns = (object: ValueId): readonly string[] =>
    literalProperties(unit, object)
      .filter(({ value }) => unit.callName(unit.callOf(value)) === 'hostname')
      .map(({ key }) => key);
  return hostColumns(filter).some((host) =>
    literalFieldsIn(unit).some(({ key, container }) => key === column && container !== filter && hostColumns(container).includes(host)),
  );
}
