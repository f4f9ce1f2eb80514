/** The evidence of a guideline as a bar, for the merged page. */
import type { EvidenceCounts } from '../../../../checklist/index.ts';
import { SITE_STATES } from '../merged/counts.ts';
import { h } from './h.ts';

/** The least share of a bar that a state takes, so that one failure among thousands stays visible. */
const MIN_SHARE = 0.015;

/** SVG, because the content security policy forbids inline styles. The counts always stand beside it as text. */
export function evidenceBar(counts: EvidenceCounts): string {
  let end = 0;
  const parts = SITE_STATES.filter((state) => counts[state] > 0).map((state) => {
    const width = Math.max(counts[state], Math.round(counts.total * MIN_SHARE));
    end += width;
    return h('rect', { class: state, x: end - width, width, height: 1 });
  });
  return h('svg', { class: 'bar', viewBox: `0 0 ${end || 1} 1`, preserveAspectRatio: 'none', 'aria-hidden': 'true' }, parts).html;
}
