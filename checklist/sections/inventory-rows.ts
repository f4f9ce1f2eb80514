import { withPlaceIds } from '../model/place-ids.ts';
import { placeOf } from '../model/place.ts';
import type { InventoryRow } from '../model/review.ts';
import type { Reviewed, ReviewRun } from '../scope/reviewed.ts';

/** The rows in the code under review, in their order. They are numbered first, so the review of one service has the same ids. */
export function inventoryRows(run: ReviewRun | undefined, { includes }: Reviewed): readonly (InventoryRow & { readonly id: string })[] {
  const listed = (run?.inventory?.() ?? []).map((row) => ({ ...row, at: placeOf(row.location) }));
  return withPlaceIds(listed, ({ kind, location }) => [kind, run?.anchorOf?.(location)])
    .filter(includes)
    .map(({ id, kind, text, at, also }) => ({ id, kind, text, at, also: also.map(placeOf) }));
}
