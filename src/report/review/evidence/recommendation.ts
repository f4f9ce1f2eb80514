/** The top of the page: the recommendation, the most harmful risk and the counts. */
import type { RankedRisk, Rating, Review } from '../../../../checklist/index.ts';
import type { Severity } from '../../../../rules/finding.ts';
import { count } from '../../markdown-text.ts';
import { changeCounts } from '../changes.ts';
import { asSentence } from '../phrases.ts';
import { isFromReviewer, placePrefix } from '../risks.ts';
import { concludedEntries } from './common-marks.ts';
import { labelled, type PageWriter, type PagePart } from './page-markup.ts';
import type { PlacedRisks } from './place-risks.ts';
import { statementText } from './provenance.ts';
import { riskAnchor, riskBadges } from './risk-items.ts';

const SEVERITIES: readonly Severity[] = ['critical', 'high', 'medium', 'low'];
const RATINGS: readonly (Rating | 'not rated')[] = ['met', 'partly', 'not met', 'n/a', 'unknown', 'not rated'];

export function recommendationPart(review: Review, placed: PlacedRisks, markup: PageWriter): PagePart {
  const { text, code, strong, paragraph, link } = markup;
  const { conclusion = {}, changes, service } = review;
  const hasConclusion = concludedEntries(review).length > 0;
  const lacks = placed.ranked.some(isFromReviewer) ? 'No reviewer has recorded a conclusion' : 'No reviewer has read the code';
  const evidenceOnly =
    `${lacks}, and the rules miss most lock, clock and idempotency bugs. For a recommendation, decisions and ratings, ` +
    `run ${code('fallacies skill')} and ask a coding agent for a design review, or follow ${code('fallacies skill --print')} yourself.`;
  const scope = service !== undefined && review.conclusion !== undefined && 'The recommendation covers the whole repository.';
  return {
    id: 'recommendation',
    title: conclusion.recommendation ? 'Recommendation' : 'Summary',
    blocks: [
      conclusion.recommendation ? paragraph(statementText(conclusion.recommendation, markup)) : '',
      hasConclusion ? labelled('Most harmful risk:', worstRisk(placed, markup), markup) : labelled('Evidence only.', evidenceOnly, markup),
      paragraph(text([riskCounts(placed.ranked), ratingCounts(review), markup.common.note, scope].filter(Boolean).join(' '))),
      changes === undefined ? '' : paragraph(link(strong(changeCounts(changes)), 'changes')),
      labelled('The system.', statementText(conclusion.system, markup), markup),
    ],
  };
}

function worstRisk({ ranked: [worst], statedIn }: PlacedRisks, markup: PageWriter): string {
  if (worst === undefined) return '';
  const { text, place, link } = markup;
  const number = statedIn.get(worst)?.number;
  const where = [placePrefix(worst) + place(worst.at), ...(number === undefined ? [] : [`decision ${number}`])].join(', ');
  return `${link(text(asSentence(worst.what)), riskAnchor(worst))} ${riskBadges(worst, markup)} ${where}`;
}

/** `Reviewers recorded 3 open risks (1 critical, 2 high). The rules found 1 open risk (1 low).` */
function riskCounts(ranked: readonly RankedRisk[]): string {
  const recorded = ranked.filter(isFromReviewer);
  const found = ranked.filter((risk) => !isFromReviewer(risk));
  const tally = (risks: readonly RankedRisk[]): string =>
    `${count(risks.length, 'open risk')} (${countEach(
      SEVERITIES,
      risks.map(({ severity }) => severity),
    )})`;
  const ofRules =
    found.length > 0 ? `The rules found ${tally(found)}.` : 'The rules found no open risk, which does not prove that there is none.';
  return recorded.length > 0 ? `Reviewers recorded ${tally(recorded)}. ${ofRules}` : ofRules;
}

function ratingCounts({ guidelines }: Review): string {
  if (guidelines.every(({ rating }) => rating === undefined)) return '';
  const given = guidelines.map(({ rating }) => rating?.rating ?? 'not rated');
  return `Guidelines: ${countEach(RATINGS, given)}.`;
}

function countEach(order: readonly string[], values: readonly string[]): string {
  const totals = order.map((name) => ({ name, total: values.filter((value) => value === name).length }));
  return totals.flatMap(({ name, total }) => (total > 0 ? [`${total} ${name}`] : [])).join(', ');
}
