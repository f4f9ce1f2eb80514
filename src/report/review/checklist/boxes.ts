/** What the meeting fills in: the ratings, the outcome and the owners. What is recorded ticks its box. */
import type { GuidelineReview, MeetingVerdict, Provenance, Rating, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { actionTable } from '../actions.ts';
import { authorOf, dueCell, ownerCell } from '../assignment.ts';
import { contradiction, hasConclusion, RATING_COLUMNS, ratingCells, tailOf } from '../conclusion.ts';
import { riskLabels } from '../labels.ts';
import type { Markup, Row } from '../markup.ts';
import { outcomePhrase, sinceLine } from '../outcome.ts';
import { capitalised } from '../phrases.ts';
import { marks, prose, spaced, titleOf } from '../prose.ts';
import type { Problem } from './problems.ts';

const RATINGS: readonly Rating[] = ['met', 'partly', 'not met'];
const OUTCOMES: readonly MeetingVerdict[] = ['changes required', 'approved with conditions', 'approved'];

function boxes(choices: readonly string[], chosen: string | undefined): string {
  const all = chosen === undefined || choices.includes(chosen) ? choices : [...choices, chosen];
  return all.map((choice) => `${choice === chosen ? '☑' : '☐'} ${capitalised(choice)}`).join(' ');
}

function signature(entry: Provenance, { text, muted }: Markup): string {
  return muted(text(`(${[authorOf(entry), entry.on].filter(Boolean).join(', ')})`));
}

type Rated = Pick<GuidelineReview, 'number' | 'rating'>;

export function ratingLine(guideline: Rated, review: Review, markup: Markup): string {
  const line = `Rating: ${boxes(RATINGS, guideline.rating?.rating)}`;
  if (guideline.rating === undefined) return markup.isPlain ? '' : markup.muted(line);
  return spaced(line, ratingRecord(guideline, review, markup));
}

/** Who gave the rating, and why. */
export function ratingRecord({ number, rating }: Rated, review: Review, markup: Markup): string {
  if (rating === undefined) return '';
  // The meeting document gives the reasons.
  const cells = hasConclusion(review) ? [] : ratingCells(rating, markup);
  const risks = riskLabels(rating, review);
  return spaced(
    signature(rating, markup),
    marks(rating, markup),
    review.changes?.places?.ratedGuidelines.includes(number) && markup.badge('has new places', 'partial'),
    contradiction(rating, markup),
    risks && markup.text(`See ${risks}.`),
    ...cells.map((cell, index) => cell && `${markup.italic(`${RATING_COLUMNS[index] ?? ''}:`)} ${cell}`),
  );
}

/** `Progress: 3 of 59 places answered (1 risk), 4 of 10 guidelines rated, no outcome yet.` */
export function progressLine(review: Review, markup: Markup): string {
  const { progress, guidelines } = review;
  if (progress === undefined) return '';
  const { open, settled, risk } = progress.places;
  const parts = [
    open + settled + risk > 0 &&
      spaced(`${settled + risk} of ${count(open + settled + risk, 'place')} answered`, risk > 0 && `(${count(risk, 'risk')})`),
    `${progress.rated} of ${guidelines.length} guidelines rated`,
    markup.text(outcomePhrase(review)),
  ];
  const lead = markup.strong(progress.finished ? 'Review finished:' : 'Progress:');
  return spaced(lead, `${parts.filter(Boolean).join(', ')}.`, sinceLine(review, markup));
}

/** Who gave the outcome, and why. */
export function outcomeRecord({ conclusion: { meeting } = {} }: Review, markup: Markup): string {
  return meeting ? spaced(signature(meeting, markup), prose(meeting.why, meeting, markup), tailOf(meeting, markup)) : '';
}

export function recordBlocks(fixes: readonly Problem[], review: Review, markup: Markup): readonly string[] {
  return [
    markup.paragraph(spaced('Outcome:', boxes(OUTCOMES, review.conclusion?.meeting?.verdict), outcomeRecord(review, markup))),
    actionGrid(fixes, review, markup),
    hasConclusion(review) ? '' : actionTable(review, markup, []),
  ];
}

/** The fixes, whatever else has an owner or is a confirmed risk, and room to write. */
function actionGrid(fixes: readonly Problem[], review: Review, markup: Markup): string {
  const { actions = [], reviewerRisks = [] } = review;
  const others = actions.filter(
    ({ id, kind }) =>
      !fixes.some(({ risk }) => risk.id === id) && (kind !== 'reviewer-risk' || reviewerRisks.some((risk) => risk.id === id)),
  );
  const row = (id: string, title: string): Row => {
    const assigned = actions.find((action) => action.id === id) ?? {};
    return { cells: [title, ownerCell(assigned, '', markup), dueCell(assigned, markup)] };
  };
  const rows = [
    ...fixes.map(({ title, risk }) => row(risk.id, markup.text(`Fix: ${title}`))),
    ...others.map((action) => {
      const title = titleOf(reviewerRisks.find(({ id }) => id === action.id) ?? action, markup);
      return row(action.id, spaced(title, markup.place(action.at), action.stale && markup.badge('recheck', 'partial')));
    }),
  ];
  return markup.grid(['Action', 'Owner', 'Due'], markup.isPlain ? rows : [...rows, { cells: ['', '', ''] }]);
}
