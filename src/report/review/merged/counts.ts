/** The counts of a guideline's sites and questions, for the merged page. */
import type { EvidenceCounts } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';

/** The parts of a bar, from left to right. */
export const SITE_STATES = ['holds', 'breaks', 'accepted', 'unknown'] as const;

const LABELS = { holds: 'hold', breaks: 'fail', accepted: 'accepted', unknown: 'unknown' } as const;

/** `['368 hold', '25 fail', '2 questions']`, without the counts that are zero. */
export function describeCounts(counts: EvidenceCounts): readonly string[] {
  const sites = SITE_STATES.filter((state) => counts[state] > 0).map((state) => `${counts[state]} ${LABELS[state]}`);
  return counts.questions > 0 ? [...sites, count(counts.questions, 'question')] : sites;
}
