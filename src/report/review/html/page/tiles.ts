/** The ten guidelines at a glance. */
import type { Glance } from '../../checklist/work.ts';
import { SEVERITIES } from '../../phrases.ts';
import { h, type Attributes, type Child, type Html } from '../h.ts';
import { ratingText, tileText, tileTone } from './tally.ts';

const MAX_PIPS = 12;

/** The colours of a tile's number, which has that of its rating or else of the worst that is open. */
const TONE_KEYS = [
  ['high', 'critical, high or not met'],
  ['medium', 'medium or partly met'],
  ['review', 'only hotspots'],
  ['pass', 'met'],
  ['none', 'low or nothing seen'],
] as const;

export function tileLegend(): Html {
  const pips = SEVERITIES.map((tone) => h('span', {}, h('i', { class: 'pip', 'data-tone': tone }), tone));
  const tones = TONE_KEYS.map(([tone, meaning]) => h('span', {}, h('i', { class: 'number', 'data-tone': tone }), meaning));
  return h('p', { class: 'tile-legend' }, h('span', {}, 'Each problem or risk:', pips), h('span', {}, 'Each guideline:', tones));
}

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
