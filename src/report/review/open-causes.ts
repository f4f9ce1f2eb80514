/** The open items that wait on one cause, stated together. */
import type { ItemReview, ItemVerdict, OpenCause, Review } from '../../../checklist/index.ts';
import { pendingEntries } from './item-evidence.ts';
import type { Markup } from './markup.ts';
import { firstOf } from './phrases.ts';

export const OPEN_CAUSES = 'Open items by cause';

const PLACES = 3;

/** The parts of a cause, as markup. */
interface CauseRow {
  readonly verdict: ItemVerdict;
  readonly what: string;
  readonly step: string;
  readonly items: readonly string[];
}

/** `label` names an item. Its hint from the repository and its drafts follow, as they would in its own row. */
export function causeRows(review: Review, markup: Markup, label: (item: ItemReview) => string): readonly CauseRow[] {
  const { text, strong, place } = markup;
  const member = (item: ItemReview): string => {
    const hints = (item.lean?.because ?? []).slice(0, markup.concise ? 0 : 1).map((hint) => `(${text(hint)})`);
    return [label(item), ...hints, ...pendingEntries(item, review).map((entry) => strong(`[${entry}]`))].join(' ');
  };
  return (review.openCauses ?? []).map((cause) => {
    const items = itemsOf(review).filter(({ id }) => cause.items.includes(id));
    return {
      verdict: items.some(({ verdict }) => verdict === 'partial') ? 'partial' : 'review',
      what: `${strong(cause.what)} ${firstOf(cause.places.map(place), PLACES)}`.trimEnd(),
      step: withCode(cause.step, markup),
      items: items.map(member),
    };
  });
}

/** The causes as a list, then the open items that are in none. Empty without causes. */
export function causeBlocks(review: Review, markup: Markup): readonly string[] {
  const rows = causeRows(review, markup, ({ id, title }) => markup.text(`${id} ${title}`));
  if (rows.length === 0) return [];
  const alone = itemsOf(review).filter((item) => (item.verdict === 'partial' || item.verdict === 'review') && !causeOf(item, review));
  return [
    markup.list(
      rows.map(({ verdict, what, step, items }) => ({ content: `${markup.verdict(verdict)} ${what}<br>${items.join(' · ')}<br>${step}` })),
    ),
    ...(alone.length > 0
      ? [markup.paragraph(`Open for reasons of their own, given in the details: ${alone.map(({ id }) => id).join(', ')}.`)]
      : []),
  ];
}

export function causeOf({ id }: ItemReview, { openCauses = [] }: Review): OpenCause | undefined {
  return openCauses.find(({ items }) => items.includes(id));
}

/** Whether its cause says all that there is to say about an item. */
export function isStatedByCause(item: ItemReview, review: Review): boolean {
  const { evidence, hotspots, lean, open, question, namesUndecidedCode } = item;
  const cause = causeOf(item, review);
  if (cause === undefined || evidence.length > 0 || hotspots !== undefined || lean !== undefined) return false;
  return namesUndecidedCode !== true && (open === undefined || open.question === question);
}

function itemsOf({ guidelines }: Review): readonly ItemReview[] {
  return guidelines.flatMap(({ items }) => items);
}

function withCode(step: string, { text, code }: Markup): string {
  return step
    .split('`')
    .map((part, index) => (index % 2 === 1 ? code(part) : text(part)))
    .join('');
}
