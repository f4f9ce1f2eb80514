/** The steps that would let the analysis decide several open items. */
import type { OpenCause, Review } from '../../../../checklist/index.ts';
import type { Markup, Section } from '../markup.ts';
import { firstOf } from '../phrases.ts';

const PLACES = 3;

/** The other causes close only by an answer, and their items ask for it. */
const MISSING_INPUT: readonly OpenCause['kind'][] = ['blind-spot', 'no-manifest'];

export function causeSection({ openCauses = [] }: Review, markup: Markup): Section {
  const { text, strong, place, list } = markup;
  const entries = openCauses
    .filter(({ kind }) => MISSING_INPUT.includes(kind))
    .map(({ what, places, items, step }) => {
      const cause = `${strong(what)} ${firstOf(places.map(place), PLACES)}`.trimEnd();
      return { content: `${cause}<br>Items ${text(items.join(', '))}. ${withCode(step, markup)}` };
    });
  return { id: 'open-causes', title: 'What would close several questions', blocks: [list(entries)] };
}

function withCode(step: string, { text, code }: Markup): string {
  return step
    .split('`')
    .map((part, index) => (index % 2 === 1 ? code(part) : text(part)))
    .join('');
}
