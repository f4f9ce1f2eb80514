/** The ten guidelines at a glance. */
import type { Glance } from '../../checklist/work.ts';
import { h, type Attributes, type Child, type Html } from '../h.ts';
import { ratingText, tileText, tileTone } from './tally.ts';

const MAX_PIPS = 12;

export function chapterLink({ number, rating, conflicts, tally }: Glance): Attributes {
  return { href: `#g${number}`, 'data-of': `rating G${number}`, 'data-state': rating, 'data-tone': tileTone(rating, conflicts, tally) };
}

/** It leads to its guideline, and follows the form. */
export function tile(glance: Glance): Html {
  return h('a', { class: 'tile', ...chapterLink(glance) }, tileContent(glance, true));
}

/** For the merged page, which has neither chapters nor a form. */
export function plainTile(glance: Glance): Html {
  return h('div', { class: 'tile', ...chapterLink(glance), href: undefined }, tileContent(glance, false));
}

function tileContent({ number, title, work, tally, rating, conflicts }: Glance, hasIds: boolean): Child {
  const pips = work.map(({ kind, id, severity }) => h('i', { class: 'pip', 'data-tone': severity, 'data-of': `${kind} ${id}` }));
  return [
    h('span', { class: 'number' }, number),
    h('strong', {}, title),
    h('span', { class: 'pips', 'aria-hidden': 'true' }, pips.slice(0, MAX_PIPS), pips.length > MAX_PIPS && '+'),
    h('span', { class: 'tally', id: hasIds && `tally-${number}` }, tileText(tally)),
    h('span', { class: 'rated', id: hasIds && `rated-${number}` }, ratingText(rating, conflicts)),
  ];
}
