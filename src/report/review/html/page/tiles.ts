/** The ten guidelines at a glance. */
import { capitalised } from '../../phrases.ts';
import { h, type Attributes, type Html } from '../h.ts';
import type { Chapter } from './context.ts';
import { tileText, toneOf, type Tally } from './tally.ts';

const MAX_PIPS = 12;

export function tallyOf(...chapters: readonly Chapter[]): Tally {
  return {
    problems: chapters.flatMap(({ problems }) => problems.map(({ risk }) => risk.severity)),
    risks: chapters.flatMap(({ risks }) => risks.map(({ severity }) => severity)),
    places: chapters.flatMap(({ places }) => places.map(({ state }) => state)),
    dismissed: 0,
  };
}

/** Empty without a rating, or for a draft. */
export function ratingOf({ guideline: { rating } }: Chapter): string {
  return rating && !rating.proposed ? rating.rating : '';
}

/** For a link that takes the colour of the guideline's rating, or else of the worst that is open under it. */
export function chapterLink(chapter: Chapter): Attributes {
  const { number } = chapter.guideline;
  const rating = ratingOf(chapter);
  return { href: `#g${number}`, 'data-of': `rating G${number}`, 'data-state': rating, 'data-tone': rating || toneOf(tallyOf(chapter)) };
}

export function tile(chapter: Chapter): Html {
  const { guideline, problems, places } = chapter;
  const pips = [
    ...problems.map(({ id, risk }) => h('i', { class: 'pip', 'data-tone': risk.severity, 'data-of': `problem ${id}` })),
    ...places.slice(0, MAX_PIPS + 1).map(({ id, state }) => h('i', { class: 'pip ring', 'data-of': `place ${id}`, 'data-state': state })),
  ];
  return h(
    'a',
    { class: 'tile', ...chapterLink(chapter) },
    h('span', { class: 'number' }, guideline.number),
    h('strong', {}, guideline.title),
    h('span', { class: 'pips', 'aria-hidden': 'true' }, pips.slice(0, MAX_PIPS), pips.length > MAX_PIPS && '+'),
    h('span', { class: 'tally', id: `tally-${guideline.number}` }, tileText(tallyOf(chapter))),
    h('span', { class: 'rated', id: `rated-${guideline.number}` }, capitalised(ratingOf(chapter))),
  );
}
