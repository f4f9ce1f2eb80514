/** Keeps the bar, the counts and the verdicts in step with the states that the form sets. */
import { groundsOf, guidelineVerdict, VERDICTS, weightOf, type Matter, type VerdictBasis } from '../../../model/guideline-verdict.ts';
import {
  changeText,
  conflictsWith,
  conflictText,
  faultsText,
  hotspotsText,
  leftOutText,
  meterText,
  openHotspots,
  openText,
  questionsText,
  ratedText,
  ratingNote,
  severityText,
  workText,
  type Tally,
} from '../layout/tally.ts';
import { all } from './dom.ts';
import { data } from './form/page-data.ts';
import { editedState } from './form/states.ts';
import { SEVERITIES } from './form/values.ts';
import { mattersAfterAnswers } from './open-matters.ts';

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

/** Each problem or risk once, with its worst place. */
function faultsAmong(open: readonly Matter[]): readonly Matter[] {
  const rank = ({ severity = '' }: Matter): number => SEVERITIES.indexOf(severity);
  const worstFirst = open.filter((matter) => weightOf(matter) === 'fault').toSorted((a, b) => rank(a) - rank(b));
  return worstFirst.filter((one) => one === worstFirst.find(({ kind, id }) => kind === one.kind && id === one.id));
}

/** Who stands for the rating. Undefined if it cannot be the verdict, as when a serious risk behind it is closed. */
function raterOf({ number, links }: Chapter, { behindRating }: VerdictBasis): string | undefined {
  if (links[0]?.dataset.edited !== undefined) return 'you';
  const isOutdated = behindRating.some((id) => editedState(`risk ${id}`) === 'dismissed');
  return isOutdated ? undefined : document.getElementById(`row-${number}`)?.dataset.ratedBy;
}

/** The recorded reason stays, after what the answers on this page have changed. */
function showChapter(chapter: Chapter, basis: VerdictBasis, actions: readonly HTMLElement[]): void {
  const { section, number, links } = chapter;
  const tally = tallyOf(
    actions.filter(({ dataset }) => dataset.guideline?.split(' ').includes(number)),
    [chapter],
    problems.filter((problem) => section.contains(problem) && problem.dataset.state === 'dismissed').length,
  );
  const open = mattersAfterAnswers(basis, number, actions);
  const recorded = basis.matters.filter(({ dismissedBy, coveredBy }) => (dismissedBy ?? coveredBy) === undefined);
  const [faults, rating, by] = [faultsAmong(open), ratingOf(chapter), raterOf(chapter, basis)];
  const hasOtherFaults = JSON.stringify(faults) !== JSON.stringify(faultsAmong(recorded));
  const grounds = groundsOf(open, openHotspots(tally), basis.fixed);
  const label = guidelineVerdict(grounds, by === undefined ? undefined : rating);
  // A recorded rating states its own conflict.
  const isStated = rating !== '' && links[0]?.dataset.edited === undefined && section.dataset.contradicted !== undefined && !hasOtherFaults;
  const conflicts = isStated ? [] : conflictsWith(rating, faults);
  const note = ratingNote(label, rating, by, isStated ? Number(section.dataset.contradicted) : conflicts.length);
  const isChanged = hasOtherFaults || openText(tally) !== document.getElementById(`row-${number}`)?.dataset.open;
  show(`verdict-${number}`, label);
  show(`rated-${number}`, note && `(${note})`);
  show(`tally-${number}`, isChanged ? changeText(tally, faultsText(faults, Number(number))) : '');
  show(`conflict-${number}`, conflictText(conflicts, Number(number)));
  for (const element of [...links, ...all(`#verdict-${number}`)]) element.dataset.tone = VERDICTS[label].tone;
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
  for (const [index, chapter] of chapters.entries()) if (data.bases[index]) showChapter(chapter, data.bases[index], actions);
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
