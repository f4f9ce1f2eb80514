/** Keeps the page's tables short. */
import { groupBy } from '../../src/base/group-by.ts';
import { lineKey } from '../model/place.ts';
import type { PageTable, Place } from '../model/review.ts';

const PER_CELL = 2;

export interface SiteRow {
  readonly at: Place;
  readonly cells: readonly string[];
}

/** The first distinct values, and a count of the others. */
export function cellOf(values: readonly string[]): string {
  const distinct = [...new Set(values)];
  return [...distinct.slice(0, PER_CELL), ...(distinct.length > PER_CELL ? [`${distinct.length - PER_CELL} more`] : [])].join('; ');
}

/** Sites with equal cells share a row. There is no table without a site. */
export function tableOf(head: Omit<PageTable, 'rows'>, sites: readonly SiteRow[]): readonly PageTable[] {
  const rows = [...groupBy(sites, ({ cells }) => cells.join('\n')).values()].map((same) => ({
    places: [...groupBy(same, ({ at }) => lineKey(at)).values()].map(([{ at }]) => at),
    cells: same[0].cells,
  }));
  return rows.length > 0 ? [{ ...head, rows }] : [];
}
