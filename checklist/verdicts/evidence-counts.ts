import type { Evidence, EvidenceCounts, ItemReview } from '../model/review.ts';
import { countSites } from './judge-item.ts';

const BEST_FIRST = ['holds', 'unknown', 'accepted', 'breaks'] as const;

/**
 * Adds up the evidence of a guideline's items, or the part of it that concerns one service.
 * Items with `lookedFor` share one question. Every release wrote the other fields, so stored reports are counted alike.
 */
export function countEvidence(items: readonly ItemReview[], service?: string): EvidenceCounts {
  const isCounted = ({ services = [] }: { readonly services?: readonly string[] }): boolean =>
    service === undefined || services.includes(service);
  const hotspots = items.flatMap((item) => item.hotspots ?? []).filter((hotspot) => hotspot.status === 'open' && isCounted(hotspot));
  const openItems = service === undefined ? items.filter(({ verdict }) => verdict === 'review') : [];
  return {
    ...countSites(worstOfEachSite(items.flatMap(({ evidence }) => evidence).filter(isCounted))),
    questions:
      new Set(openItems.map(({ id, lookedFor }) => (lookedFor === undefined ? id : 'shared'))).size +
      new Set(hotspots.map(({ fingerprint }) => fingerprint)).size,
  };
}

/** Several items check one call. Counted for each, a call without a timeout would mostly hold. */
function worstOfEachSite(evidence: readonly Evidence[]): readonly Evidence[] {
  const worstLast = BEST_FIRST.flatMap((wanted) => evidence.filter(({ verdict }) => verdict === wanted));
  return [...new Map(worstLast.map((site) => [`${site.path}:${site.line}`, site])).values()];
}
