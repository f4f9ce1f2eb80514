import type { ListedPlace } from '../../src/recognisers/index.ts';
import { withPlaceIds } from '../model/place-ids.ts';
import { placeOf } from '../model/place.ts';
import type { InventoryRow } from '../model/review.ts';
import type { Reviewed, ReviewRun } from '../scope/reviewed.ts';

export interface ListedRow extends Omit<InventoryRow, 'kind'>, Pick<ListedPlace, 'kind' | 'stakes'> {
  readonly id: string;
}

/** The rows in the code under review, in their order. They are numbered first, so the review of one service has the same ids. */
export function inventoryRows(run: ReviewRun | undefined, { includes }: Reviewed): readonly ListedRow[] {
  const listed = (run?.inventory?.() ?? []).map((row) => ({ ...row, at: placeOf(row.location) }));
  return withPlaceIds(listed, ({ kind, location }) => [kind, run?.anchorOf?.(location)])
    .filter(includes)
    .map(({ id, kind, stakes, text, at, also }) => ({ id, kind, stakes, text, at, also: also.map(placeOf) }));
}
