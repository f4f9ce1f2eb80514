/** The checklist page: the review without a reviewer's conclusion, for every format. */
import type { GuidelineReview, Review } from '../../../../checklist/index.ts';
import { count } from '../../markdown-text.ts';
import { createPalette } from '../../palette.ts';
import { dueCell, ownerCell } from '../assignment.ts';
import { changeCounts, changeSections } from '../changes.ts';
import { hasConclusion } from '../conclusion.ts';
import { commitOf, subjectOf, verdictNotes } from '../heading.ts';
import { labelOf } from '../labels.ts';
import { headingId, withContent, type Markup, type Page, type Row } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { progressOf } from '../progress.ts';
import { spaced, stacked, titleOf } from '../prose.ts';
import { riskAnchor, riskMarks } from '../risk-items.ts';
import { guidelinesOf, isProposedFixed } from '../risks.ts';
import { terminalMarkup } from '../terminal-markup.ts';
import { dependencyBlocks } from './dependencies.ts';
import { extentOf, fixesOf, fixItem, problemItem, problemsOf, type Problem } from './problems.ts';
import { leadCount, questionItem, questionsOf, type AskedQuestion } from './questions.ts';
import { foldedRiskSection, recordedSections, reviewerRiskSection } from './recorded.ts';
import { MAX_WORDS, ROOMS, TIGHTEST, type Room } from './room.ts';
import { seenByGuideline } from './seen.ts';
import { mainGaps, unseenBlocks } from './unseen.ts';

const RATING = 'Rating: ☐ Met ☐ Partly ☐ Not met';
const UNFOLD = '--format html -o review.html shows what … stands for, with the code.';
const OUTCOME = 'Outcome: ☐ Changes required ☐ Approved with conditions ☐ Approved';

interface Entry extends Pick<GuidelineReview, 'number'> {
  readonly id: string;
  /** Markup. */
  readonly title: string;
  readonly problems: readonly Problem[];
  readonly questions: readonly AskedQuestion[];
}

/** `map` is the format's drawing of the service map. */
export function checklistPage(review: Review, markup: Markup, map: readonly string[]): Page {
  const plain = { ...terminalMarkup(createPalette(false), undefined), isPlain: false };
  const ofAnalysis: Review = { ...review, reviewerRisks: [], closedRisks: [], answers: [], hotspotAnswers: [], triage: [], actions: [] };
  const fits = (room: Room): boolean => {
    const { sections } = pageWithin(room, ofAnalysis, plain, []);
    const words = sections.flatMap(({ id, title, blocks }) => (id === 'changes' || id === 'accepted' ? [] : [title, ...blocks]));
    return words.flatMap((block) => block.split(/\s+/)).filter((word) => /\w/.test(word)).length <= MAX_WORDS;
  };
  return pageWithin(ROOMS.find(fits) ?? TIGHTEST, review, markup, map);
}

export function pageWithin(room: Room, given: Review, markup: Markup, map: readonly string[]): Page {
  const { text, code, link, heading, paragraph, list, grid, cross } = markup;
  // The meeting document states the reviewers' open risks, so here they are folded.
  const isConcluded = hasConclusion(given);
  const review = isConcluded ? { ...given, reviewerRisks: [] } : given;
  const [problems, questions, seen] = [problemsOf(review), questionsOf(review), seenByGuideline(review, markup)];
  const entries = review.guidelines.map(({ number, title }): Entry => ({
    number,
    id: headingId(`${number}. ${title}`),
    title: `${number}. ${text(title)}`,
    problems: problems.filter(({ guideline }) => guideline === number),
    questions: questions.filter(({ guideline }) => guideline === number),
  }));
  const checklist = entries.flatMap((entry) => [
    heading(entry.title, entry.id),
    paragraph(spaced(...(seen[entry.number] ?? []))),
    list([
      ...entry.problems.map((one) => problemItem(one, review, room, markup)),
      ...entry.questions.map((one) => questionItem(one, room, markup)),
    ]),
    paragraph(markup.isPlain ? '' : markup.muted(RATING)),
  ]);
  const fixes = fixesOf(problems);
  const opening = [
    headline(problems, markup),
    `${cross} is a problem that a rule found. ☐ is for the meeting to decide, from the places under it. Nothing here proves that a guideline is met.`,
    mainGaps(review, markup),
    text(spaced(...verdictNotes(review), !isConcluded && progressOf(review))),
    review.changes ? link(markup.strong(changeCounts(review.changes)), 'changes') : '',
  ];
  const closing = isConcluded
    ? `${code('fallacies review')} prints the reviewer's conclusion and risks.`
    : `For the risks that no rule finds, ${code('fallacies skill')} installs a review guide for a coding agent or a person.`;
  // A problem names its own owner and cover.
  const triage = (review.triage ?? []).filter(
    ({ id, status, dismissed, problem }) =>
      status !== 'applied' || (dismissed ?? problem) !== undefined || !problems.some(({ risk }) => risk.id === id),
  );
  const summary = entries.map((entry) => summaryRow(entry, review, room, markup));
  return {
    title: `Design review checklist: ${subjectOf(review)}`,
    byline: bylineOf(review),
    sections: withContent([
      { id: 'opening', title: '', blocks: opening.map(paragraph) },
      { id: 'summary', title: 'Summary', blocks: [grid(['Guideline', 'Problems found', 'Places to check'], summary)] },
      ...changeSections(review, markup),
      {
        id: 'fixes',
        title: 'Fix first',
        blocks: [
          list(
            fixes.map((fix) => fixItem(fix, problems, review, room, markup)),
            true,
          ),
        ],
      },
      reviewerRiskSection(review, markup),
      { id: 'services', title: 'Dependencies', blocks: [...map, ...dependencyBlocks(review, room.dependencies, markup)] },
      { id: 'checklist', title: 'Checklist', blocks: checklist },
      { id: 'record', title: 'Decision record', blocks: [paragraph(OUTCOME), actionGrid(fixes, review, markup)] },
      ...(isConcluded ? [foldedRiskSection(given, markup)] : []),
      ...recordedSections({ ...review, triage }, markup),
      {
        id: 'unseen',
        title: 'What was not seen',
        blocks: [...unseenBlocks(review, markup), paragraph(spaced(markup.isPlain && UNFOLD, closing))],
      },
    ]),
  };
}

function headline(problems: readonly Problem[], { strong, text }: Markup): string {
  const [worst] = problems;
  if (worst === undefined) return strong('The rules found no problem.');
  const lead = problems.length > 1 ? `The rules found ${problems.length} problems. The worst:` : 'The rules found one problem:';
  return `${lead} ${strong(worst.title)} ${text(extentOf(worst))}.`;
}

function bylineOf(review: Review): string {
  const { date, looked, tool } = review;
  const read = looked.files.filter(({ context }) => looked.contexts.includes(context));
  const files = read.map(({ context, judged }) => count(judged, `${context} file`)).join(', ');
  return [date, commitOf(review), files, `static analysis by ${tool.name} ${tool.version}`].filter(Boolean).join(' · ');
}

function summaryRow({ number, id, title, problems, questions }: Entry, { reviewerRisks = [] }: Review, room: Room, markup: Markup): Row {
  const { text, link, cross } = markup;
  const recorded = reviewerRisks
    .filter((risk) => !isProposedFixed(risk) && guidelinesOf(risk).includes(number))
    .map((risk) => spaced('Recorded:', link(text(labelOf('R', risk)), riskAnchor(risk)), `(${risk.severity})`, riskMarks(risk, markup)));
  const named = problems.map((problem) => spaced(cross, text(problem.title), extentOf(problem)));
  const found = named.length > 0 ? [firstOf(named, room.problemsInSummary, markup.lineBreak)] : [];
  const leads = questions.map(leadCount).map((words) => words && `☐ ${words}`);
  const isEmpty = ![...found, ...recorded, ...leads].some(Boolean);
  return {
    cells: [
      markup.toHeading(title, id),
      isEmpty ? markup.muted('Nothing seen either way') : stacked(markup, ...found, ...recorded),
      stacked(markup, ...leads),
    ],
  };
}

/** The fixes, whatever else has an owner or is a confirmed risk, and room to write. */
function actionGrid(fixes: readonly Problem[], review: Review, markup: Markup): string {
  const { actions = [], reviewerRisks = [] } = review;
  const others = actions.filter(
    ({ id, kind }) =>
      !fixes.some(({ risk }) => risk.id === id) && (kind !== 'reviewer-risk' || reviewerRisks.some((risk) => risk.id === id)),
  );
  const rows = [
    ...fixes.map(
      ({ fix, title, risk }) => [markup.text(`Fix ${fix ?? ''}: ${title}`), actions.find(({ id }) => id === risk.id) ?? {}] as const,
    ),
    ...others.map((action) => {
      const title = titleOf(reviewerRisks.find(({ id }) => id === action.id) ?? action, markup);
      return [spaced(title, markup.place(action.at), action.stale && markup.badge('recheck', 'partial')), action] as const;
    }),
  ].map(([action, assigned]) => ({ cells: [action, ownerCell(assigned, '', markup), dueCell(assigned, markup)] }));
  return markup.grid(['Action', 'Owner', 'Due'], markup.isPlain ? rows : [...rows, { cells: ['', '', ''] }]);
}
