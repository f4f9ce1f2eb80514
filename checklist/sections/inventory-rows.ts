import type { ListedPlace } from '../../src/recognisers/index.ts';
import { placeOf } from '../model/place.ts';
import type { InventoryRow } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';

/** The rows in the code under review, in their order. */
export function inventoryRows(listed: readonly ListedPlace[], { includes }: Reviewed): readonly InventoryRow[] {
  return listed.filter(includes).map(({ kind, text, location, also }) => ({ kind, text, at: placeOf(location), also: also.map(placeOf) }));
}
