/** The columns that the placeholders of a statement are written to. */
import { assignments, insertedValues, type ColumnValue } from './clauses.ts';
import { regionsOf } from './regions.ts';

/** The columns that an `UPDATE` or `INSERT` sets to a bare placeholder. */
export function boundColumns(text: string): readonly ColumnValue[] {
  return [...assignments(text), ...insertedValues(text)].filter(({ value }) => /^(?:\$\d+|\?\d*)(?: ?:: ?\w+)?$/.test(value));
}

/** The index in the parameter list of the placeholder at this offset. */
export function placeholderIndexAt(text: string, at: number): number {
  const number = /^\s*[$?](\d+)/.exec(text.slice(at))?.[1];
  if (number !== undefined) return Number(number) - 1;
  return regionsOf(text.slice(0, at)).reduce((count, one) => count + (one.kind === 'code' ? one.text.split('?').length - 1 : 0), 0);
}
