/** The items of the checklist for a report that states each finding and hotspot once, and refers to it afterwards. */
import type { ItemReview, Review } from '../../../checklist/index.ts';
import { statementsOf } from './item-statements.ts';
import type { ListItem, Markup } from './markup.ts';
import { firstOf } from './phrases.ts';
import { EXAMPLES, StatementPrinter } from './statement-printer.ts';

/** Reasons that say no more than the verdict `review` does. */
const PLAIN_REASONS: ReadonlySet<string> = new Set(['Not checked by this tool.', 'Only a person can answer.']);

interface Description extends Pick<ItemReview, 'verdict'> {
  readonly titles: readonly string[];
  readonly grounds: string;
  readonly lines: readonly string[];
}

/** The result remembers what it has stated, so it must get the items in the order of the report. */
export function conciseItems(review: Review, markup: Markup): (items: readonly ItemReview[]) => readonly ListItem[] {
  const printer = new StatementPrinter(markup);
  return (items) => {
    const descriptions = items.map((item) => describe(item, review, markup, printer));
    return joinNeighbours(descriptions).map(({ verdict, titles, grounds, lines }) => ({
      content: [markup.verdict(verdict), ...titles.map(markup.strong), grounds].join(' '),
      children: lines.map((content) => ({ content })),
    }));
  };
}

function describe(item: ItemReview, review: Review, markup: Markup, printer: StatementPrinter): Description {
  const { id, title, verdict } = item;
  const lists = statementsOf(item, review, markup);
  // References are collected before printing, or the item would refer to itself.
  const references = new Set(lists.flat().flatMap((statement) => printer.referenceTo(statement) ?? []));
  const lines = lists.flatMap((statements) => printer.print(statements, id));
  return { verdict, titles: [`${id} ${title}.`], grounds: groundsOf(item, [...references], markup), lines };
}

/** The reason for the verdict, where else the report gives evidence, and examples of what passes. */
function groundsOf(item: ItemReview, references: readonly string[], { text, place }: Markup): string {
  const reasons = [...reasonAndQuestion(item), ...(item.lean?.because ?? [])].map(text);
  const seeAlso = references.length > 0 ? `See ${references.join(', ')}.` : '';
  const passing = item.verdict === 'pass' ? item.evidence.filter(({ verdict }) => verdict === 'holds') : [];
  return [...reasons, seeAlso, firstOf([...new Set(passing.map(place))], EXAMPLES)].filter(Boolean).join(' ');
}

/** Consecutive items share a line if everything that is said of them is equal. */
function joinNeighbours(descriptions: readonly Description[]): readonly Description[] {
  return descriptions.reduce<readonly Description[]>((joined, next) => {
    const last = joined.at(-1);
    const isEqual = last?.verdict === next.verdict && last.grounds === next.grounds && last.lines.length + next.lines.length === 0;
    return isEqual ? joined.with(-1, { ...last, titles: [...last.titles, ...next.titles] }) : [...joined, next];
  }, []);
}

/** An item's own question restates its title, so only a further one is asked, and not once the item has failed. */
function reasonAndQuestion({ verdict, because, question, open }: ItemReview): readonly string[] {
  if (open === undefined || verdict === 'fail') return [because];
  if (PLAIN_REASONS.has(because)) return [open.question];
  return open.question === question ? [because] : [because, open.question];
}
