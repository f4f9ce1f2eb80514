/** Keeps the bar, the counts and the tiles in step with the states that the form sets. */
import {
  answeredText,
  conflictsWith,
  conflictText,
  openPlaces,
  ratedText,
  ratingText,
  severityText,
  tileText,
  tileTone,
  toCheckText,
  workText,
  type Tally,
} from '../page/tally.ts';
import { all } from './dom.ts';
import { SEVERITIES } from './form/values.ts';

const places = all('.place');
const problems = all('.problem');
const chapters = all('.chapter[data-number]').map((section) => {
  const { number = '' } = section.dataset;
  return { section, number, links: all(`a[data-of="rating G${number}"]`) };
});
const verdict = document.getElementById('verdict');
const recordedVerdict = verdict?.dataset.state ?? '';

const capitalised = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
const valuesOf = (elements: readonly HTMLElement[], name: string): readonly string[] => elements.map(({ dataset }) => dataset[name] ?? '');

function show(id: string, text: string): void {
  const element = document.getElementById(id);
  if (element && element.textContent !== text) element.textContent = text;
}

/** The rows of the action table are the open work. */
function tallyOf(actions: readonly HTMLElement[], asked: readonly HTMLElement[], dismissed: number): Tally {
  const severities = (kind: string): readonly string[] =>
    actions.flatMap(({ dataset }) => (dataset.kind === kind ? (dataset.severity ?? []) : []));
  return { problems: severities('problem'), risks: severities('risk'), places: valuesOf(asked, 'state'), dismissed };
}

/** Returns the guideline's rating. */
function showChapter({ section, number, links }: (typeof chapters)[number], actions: readonly HTMLElement[]): string {
  const tally = tallyOf(
    actions.filter(({ dataset }) => dataset.guideline?.split(' ').includes(number)),
    places.filter(({ dataset }) => dataset.under === number),
    problems.filter((problem) => section.contains(problem) && problem.dataset.state === 'dismissed').length,
  );
  const { state: rating = '', edited } = links[0]?.dataset ?? {};
  // A recorded rating states its own conflict.
  const isStated = rating !== '' && edited === undefined && section.dataset.contradicted !== undefined;
  const conflicts = isStated ? Number(section.dataset.contradicted) : conflictsWith(rating, tally);
  for (const link of links) link.dataset.tone = tileTone(rating, conflicts, tally);
  show(`tally-${number}`, tileText(tally));
  show(`rated-${number}`, ratingText(rating, conflicts));
  show(`conflict-${number}`, isStated ? '' : conflictText(conflicts));
  return rating;
}

export function showProgress(): void {
  const actions = all('#actions [data-kind]:not([hidden])');
  const total = tallyOf(actions, places, 0);
  show('open-work', workText(total));
  for (const severity of SEVERITIES) show(`open-${severity}`, severityText(severity, total));
  show('rated', ratedText(chapters.map((chapter) => showChapter(chapter, actions))));
  show('answered', answeredText(total));
  show('to-check', toCheckText(total));
  document.querySelector('nav progress')?.setAttribute('value', String(places.length - openPlaces(total)));
  if (verdict === null) return;
  // The outcome of an earlier meeting stands until this one gives another.
  const outcome = verdict.dataset.edited === undefined ? recordedVerdict : (verdict.dataset.state ?? '');
  verdict.dataset.tone = outcome;
  show('verdict', capitalised(outcome || 'no outcome yet'));
}
