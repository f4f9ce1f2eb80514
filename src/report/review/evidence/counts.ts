/** The top of the evidence: what it lacks, and the counts. */
import type { RankedRisk, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { changeCounts } from '../changes.ts';
import { hasConclusion } from '../conclusion.ts';
import type { Markup, Section } from '../markup.ts';
import { countEach, SEVERITIES } from '../phrases.ts';
import { progressOf } from '../progress.ts';
import { spaced } from '../prose.ts';
import { isFromReviewer, isProposedFixed } from '../risks.ts';

export function summaryPart(review: Review, ranked: readonly RankedRisk[], { text, code, strong, paragraph, link }: Markup): Section {
  const recorded = ranked.filter((risk) => isFromReviewer(risk) && !isProposedFixed(risk));
  const wasRead = ranked.some(isFromReviewer) || review.closedRisks !== undefined;
  const progress = progressOf(review);
  const found = ranked.filter((risk) => !isFromReviewer(risk));
  const lacks = wasRead ? 'No reviewer has recorded a conclusion' : 'No reviewer has read the code';
  const advice = hasConclusion(review)
    ? `The reviewer's conclusion is in the meeting document, which ${code('fallacies review')} prints.`
    : `${lacks}, and the rules miss most lock, clock and idempotency bugs. For a recommendation, decisions and ratings, ` +
      `run ${code('fallacies skill')} and ask a coding agent for a design review, or follow ${code('fallacies skill --print')} yourself.`;
  const ofRules = found.length > 0 ? tally(found) : 'no open risk, which does not prove that there is none';
  const blocks = [
    `${strong('Evidence only.')} ${advice}`,
    spaced(recorded.length > 0 && `Reviewers recorded ${tally(recorded)}.`, `The rules found ${ofRules}.`),
    progress && spaced(strong('Progress.'), text(progress)),
    review.changes ? link(strong(changeCounts(review.changes)), 'changes') : '',
  ];
  return { id: 'summary', title: 'Summary', blocks: blocks.map(paragraph) };
}

/** `3 open risks (1 critical, 2 high)` */
function tally(risks: readonly RankedRisk[]): string {
  const severities = risks.map(({ severity }) => severity);
  return `${count(risks.length, 'open risk')} (${countEach(SEVERITIES, severities)})`;
}
