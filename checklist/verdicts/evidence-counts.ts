import type { Evidence, EvidenceCounts, ItemReview } from '../model/review.ts';
import { countSites } from './judge-item.ts';

const BEST_FIRST = ['holds', 'unknown', 'accepted', 'breaks'] as const;

/**
 * Adds up the evidence of a guideline's items.
 * Items with `lookedFor` share one question. Every release wrote the other fields, so stored reports are counted alike.
 */
export function countEvidence(items: readonly ItemReview[]): EvidenceCounts {
  const hotspots = items.flatMap((item) => item.hotspots ?? []).filter((hotspot) => hotspot.status === 'open');
  const openItems = items.filter(({ verdict }) => verdict === 'review');
  return {
    ...countSites(worstOfEachSite(items.flatMap(({ evidence }) => evidence))),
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
