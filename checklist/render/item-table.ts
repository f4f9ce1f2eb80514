/** The table of verdicts with every item of the checklist, as Markdown for a pull request or design document. */
import { markdownAttribution } from '../model/attribution.ts';
import type { Evidence, GuidelineRating, ItemReview, Review } from '../model/review.ts';
import { groupBy } from '../../src/base/group-by.ts';
import { actionTable } from './actions.ts';
import { authorOf } from './assignment.ts';
import { changeCounts } from './changes.ts';
import { recordedSections, reviewerRiskSection } from './text-page/recorded.ts';
import { incompleteLine, notFollowedLine } from './text-page/unseen.ts';
import { checklistTitle, itemVerdict, VERDICT_LEGEND, verdictCell } from './text-page/verdicts.ts';
import { glancesOf } from './text-page/work.ts';
import { concludedEntries, contradiction, RATING_COLUMNS, ratingCells } from './conclusion.ts';
import { bylineOf, verdictNotes } from './heading.ts';
import { labelOf, riskLabels } from './labels.ts';
import { markdownMarkup, markdownPage } from './markdown-markup.ts';
import { withContent, type Markup, type PageOptions } from './markup.ts';
import { outcomeLine, sinceList } from './outcome.ts';
import { shortId } from '../../src/base/short-id.ts';
import { ageOf, progressOf } from './progress.ts';
import { marks, spaced, stacked } from './prose.ts';
import { scopeNote } from './record-scope.ts';

const COLUMNS: readonly string[] = ['Guideline', 'Verdict', 'Ask the team', 'Rating'];

export function toMarkdownChecklist(review: Review, { base = '' }: PageOptions = {}): string {
  const markup = markdownMarkup(review, base);
  const { text, strong, table } = markup;
  const { changes, guidelines } = review;
  const rows = glancesOf(review).flatMap((glance, index) => {
    const { number, title, question } = glance;
    const { rating, items = [] } = guidelines[index] ?? {};
    const rated = rating ? ratingLines(rating, review, markup) : '';
    return [
      { cells: [strong(`${number}. ${title}`), verdictCell(glance, markup), text(question), rated] },
      ...items.map((item) => {
        const result = stacked(markup, itemVerdict(item, review, markup), itemPlaces(item, review, markup));
        return { cells: [text(`${item.id} ${item.title}`), result, text(item.question), ''] };
      }),
    ];
  });
  const notes = [
    incompleteLine(review, markup),
    notFollowedLine(review, markup),
    outcomeLine(review, markup),
    sinceList(review, markup),
    scopeNote(review, markup),
    changes ? strong(changeCounts(changes)) : '',
    text(verdictNotes(review).join(' ')),
    text(progressOf(review)),
  ];
  return markdownPage({
    title: checklistTitle(review),
    byline: `${bylineOf(review, concludedEntries(review).length > 0 ? ageOf(review) : undefined)} ${review.statement}`,
    sections: withContent([
      { id: 'items', title: '', blocks: [...notes, table(COLUMNS, rows), VERDICT_LEGEND, markdownAttribution(guidelines)] },
      { id: 'actions', title: 'Actions', blocks: [actionTable(review, markup)] },
      reviewerRiskSection(review, markup),
      ...recordedSections(review, markup),
    ]),
  });
}

/** Every failing place and open hotspot, under the id that `fallacies answer` takes, and what people recorded. */
function itemPlaces({ id, evidence, hotspots = [] }: ItemReview, { answers = [], reviewerRisks = [] }: Review, markup: Markup): string {
  const { text, code, place } = markup;
  const idOf = ({ reviewerRisk, risk }: Evidence): string => reviewerRisk ?? risk ?? '';
  const listed = (verdict: Evidence['verdict'], label: string): readonly string[] =>
    [
      ...groupBy(
        evidence.filter((site) => site.verdict === verdict),
        idOf,
      ),
    ].map(([risk, sites]) => `${spaced(label, risk && `(${code(risk)})`)}: ${[...new Set(sites.map(place))].join(', ')}`);
  const open = hotspots
    .filter(({ status }) => status === 'open')
    .map(({ location: { path, start }, fingerprint }) => `${place({ path, line: start.line })} (${code(shortId(fingerprint))})`);
  const drafts = reviewerRisks.filter(({ proposed, items }) => proposed === true && items.includes(id));
  const answer = answers.find(({ item, status }) => item === id && status === 'applied');
  return stacked(
    markup,
    ...listed('breaks', 'Places'),
    ...listed('accepted', 'Accepted or dismissed'),
    open.length > 0 && `Hotspots to judge: ${open.join(', ')}`,
    answer && text(`Answered ${answer.answer} by ${authorOf(answer)}`),
    drafts.length > 0 && text(`Draft risks: ${drafts.map((risk) => labelOf('R', risk)).join(', ')}`),
  );
}

function ratingLines(given: GuidelineRating, review: Review, markup: Markup): string {
  const rated = markup.strong(`Rated ${given.rating}${given.by === undefined ? '' : ` by ${authorOf(given)}`}.`);
  const reasons = ratingCells(given, markup).map((cell, index) => cell && `${RATING_COLUMNS[index] ?? ''}: ${cell}`);
  const risks = markup.text(riskLabels(given, review));
  return stacked(markup, spaced(rated, marks(given, markup), contradiction(given, markup)), ...reasons, risks && `Risks: ${risks}`);
}
