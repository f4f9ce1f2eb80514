/** What the bar at the top holds for the checklist page. */
import { glancesOf, totalOf } from '../../checklist/work.ts';
import { h, type Child } from '../h.ts';
import type { PageContext } from './context.ts';
import { answeredText, openPlaces } from './tally.ts';
import { chapterLink } from './tiles.ts';

export function pageLinks({ review }: PageContext): Child {
  const steps = glancesOf(review).map((glance) => {
    const { number, title } = glance;
    const link = { ...chapterLink(glance), class: 'step', title, 'aria-label': `${number}. ${title}` };
    return h('a', link, h('span', { class: 'number' }, number));
  });
  return [
    h('a', { href: '#services' }, 'Dependencies'),
    steps,
    h('a', { href: '#decision' }, 'Decision'),
    h('a', { href: '#limits' }, 'Limits'),
  ];
}

export function pageTools({ review, form }: PageContext): Child {
  const tally = totalOf(review);
  const { length } = tally.places;
  const meter = h('progress', { max: length, value: length - openPlaces(tally), 'aria-label': 'Places answered' });
  return [
    length > 0 && [
      h('span', { class: 'progress' }, h('span', { id: 'answered', 'aria-live': 'polite' }, answeredText(tally)), meter),
      h('button', { type: 'button', id: 'next', class: 'live' }, 'Next place'),
    ],
    form.saveButton(),
  ];
}
