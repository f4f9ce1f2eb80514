/** Keeps the bar, the counts and the tiles in step with the states that the form sets. */
import { answeredText, conflictText, openPlaces, ratedText, tileText, toCheckText, toneOf, type Tally } from '../page/tally.ts';
import { all } from './dom.ts';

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

/** Returns the guideline's rating. */
function showChapter({ section, number, links }: (typeof chapters)[number], actions: readonly HTMLElement[]): string {
  const found = problems.filter((problem) => section.contains(problem));
  const open = found.filter(({ dataset }) => dataset.state !== 'dismissed');
  const asked = places.filter(({ dataset }) => dataset.under === number);
  const severities = (kind: string): readonly string[] =>
    actions.flatMap(({ dataset }) =>
      dataset.kind === kind && dataset.guideline?.split(' ').includes(number) ? (dataset.severity ?? []) : [],
    );
  const tally: Tally = {
    problems: valuesOf(open, 'tone'),
    risks: severities('risk'),
    places: valuesOf(asked, 'state'),
    dismissed: found.length - open.length,
  };
  const { state: rating = '', edited } = links[0]?.dataset ?? {};
  for (const link of links) link.dataset.tone = rating || toneOf(tally);
  show(`tally-${number}`, tileText(tally));
  show(`rated-${number}`, capitalised(rating));
  // A recorded rating states its own conflict. A problem that a risk covers has no action, and counts as that risk.
  const isStated = edited === undefined && section.dataset.contradicted !== undefined;
  show(`conflict-${number}`, isStated ? '' : conflictText(rating, { ...tally, problems: severities('problem') }));
  return rating;
}

export function showProgress(): void {
  const actions = all('#actions [data-kind]:not([hidden])');
  const total: Tally = { problems: [], risks: [], places: valuesOf(places, 'state'), dismissed: 0 };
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
