/** Keeps the bar, the counts and the verdicts in step with the states that the form sets. */
import { guidelineVerdict, VERDICT_TONES } from '../../../../base/guideline-verdict.ts';
import {
  conflictsWith,
  conflictText,
  hotspotsText,
  leftOutText,
  meterText,
  openHotspots,
  openText,
  questionsText,
  ratedText,
  ratingText,
  severityText,
  toneOf,
  workText,
  type Tally,
} from '../page/tally.ts';
import { all } from './dom.ts';
import { SEVERITIES } from './form/values.ts';

const places = all('.place');
const problems = all('.problem');
const chapters = all('.chapter[data-number]').map((section) => {
  const { number = '' } = section.dataset;
  const questions = all('[data-question]', section).map((card) => places.filter(({ dataset }) => dataset.under === card.dataset.question));
  return { section, number, questions, links: all(`a[data-of="rating G${number}"]`) };
});
type Chapter = (typeof chapters)[number];
const verdict = document.getElementById('verdict');
const recordedVerdict = verdict?.dataset.state ?? '';

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
const statesOf = (elements: readonly HTMLElement[]): readonly string[] => elements.map(({ dataset }) => dataset.state ?? '');
const ratingOf = ({ links }: Chapter): string => links[0]?.dataset.state ?? '';

function show(id: string, text: string): void {
  const element = document.getElementById(id);
  if (element && element.textContent !== text) element.textContent = text;
}

/** The rows of the action table are the open work. */
function tallyOf(actions: readonly HTMLElement[], asked: readonly Chapter[], dismissed: number): Tally {
  const severities = (kind: string): readonly string[] =>
    actions.flatMap(({ dataset }) => (dataset.kind === kind ? (dataset.severity ?? []) : []));
  const questions = asked.flatMap((chapter) => chapter.questions.filter(({ length }) => length > 0 || ratingOf(chapter) === ''));
  return { problems: severities('problem'), risks: severities('risk'), questions: questions.map(statesOf), dismissed };
}

/** Gives the verdict's tone. The recorded reason stays, after what the answers on this page have changed. */
function showVerdict(number: string, tally: Tally, actions: readonly HTMLElement[]): string {
  const recorded = document.getElementById(`row-${number}`)?.dataset ?? {};
  const now = guidelineVerdict({
    hasFault: actions.some(({ dataset }) => (dataset.fails ?? dataset.guideline)?.split(' ').includes(number)),
    lacksSafeguard: recorded.lacksSafeguard !== undefined,
    hasWorkToJudge: openHotspots(tally) + tally.risks.length > 0,
    isProven: recorded.verdict === 'holds',
  });
  const isChanged = now !== recorded.verdict || openText(tally) !== recorded.open;
  show(`verdict-${number}`, capitalised(now));
  show(`tally-${number}`, isChanged ? `With your answers: ${openText(tally)}.` : '');
  document.getElementById(`verdict-${number}`)?.setAttribute('data-tone', VERDICT_TONES[now]);
  return VERDICT_TONES[now];
}

function showChapter(chapter: Chapter, actions: readonly HTMLElement[]): void {
  const { section, number, links } = chapter;
  const tally = tallyOf(
    actions.filter(({ dataset }) => dataset.guideline?.split(' ').includes(number)),
    [chapter],
    problems.filter((problem) => section.contains(problem) && problem.dataset.state === 'dismissed').length,
  );
  const { state: rating = '', edited } = links[0]?.dataset ?? {};
  // A recorded rating states its own conflict.
  const isStated = rating !== '' && edited === undefined && section.dataset.contradicted !== undefined;
  const conflicts = isStated ? Number(section.dataset.contradicted) : conflictsWith(rating, tally);
  const tone = showVerdict(number, tally, actions);
  for (const link of links) link.dataset.tone = toneOf(rating, conflicts, tone);
  show(`rated-${number}`, ratingText(rating, conflicts));
  show(`conflict-${number}`, isStated ? '' : conflictText(conflicts));
}

function showLeftOut(): void {
  for (const note of all('.question > .left-out')) {
    const { length } = all('.more .place[data-state=open]:not([data-edited])', note.parentElement ?? note);
    note.textContent = leftOutText(length);
  }
}

export function showProgress(): void {
  showLeftOut();
  const actions = all('#actions [data-kind]:not([hidden])');
  const total = tallyOf(actions, chapters, 0);
  show('open-work', workText(total));
  for (const severity of SEVERITIES) show(`open-${severity}`, severityText(severity, total));
  for (const chapter of chapters) showChapter(chapter, actions);
  const ratings = chapters.map(ratingOf);
  show('rated', ratedText(ratings));
  show('meter', meterText(ratings));
  show('open-hotspots', hotspotsText(total));
  show('open-questions', questionsText(total));
  document.querySelector('nav progress')?.setAttribute('value', String(ratings.filter(Boolean).length));
  if (verdict === null) return;
  // The outcome of an earlier meeting stands until this one gives another.
  const outcome = verdict.dataset.edited === undefined ? recordedVerdict : (verdict.dataset.state ?? '');
  verdict.dataset.tone = outcome;
  show('verdict', capitalised(outcome || 'no outcome yet'));
}
