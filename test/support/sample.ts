/** Set by `npm test -- --whole-tables`. */
export const WHOLE_TABLES = process.env.FALLACIES_WHOLE_TABLES === '1';

/** The first row of each kind, or all rows if whole tables are asked for. A row may be of several kinds. */
export function sample<Row>(rows: readonly Row[], kindOf: (row: Row, index: number) => string | readonly string[]): Row[] {
  const seen = new Set<string>();
  return rows.filter((row, index) => {
    const known = seen.size;
    for (const kind of [kindOf(row, index)].flat()) seen.add(kind);
    return WHOLE_TABLES || seen.size > known;
  });
}
