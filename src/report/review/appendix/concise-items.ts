/** The items of the checklist for a report that states each finding and hotspot once, and refers to it afterwards. */
import type { ItemReview, Review } from '../../../../checklist/index.ts';
import type { ListItem, Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { verdictLabel } from './item-groups.ts';
import { isOpen, questionOf, reasonOfVerdict, startingPoint } from './item-question.ts';
import { itemRemarks } from './item-remarks.ts';
import { statementsOf } from './item-statements.ts';
import { EXAMPLES, StatementPrinter } from './statement-printer.ts';

interface Description {
  readonly label: string;
  readonly titles: readonly string[];
  readonly grounds: string;
  readonly lines: readonly string[];
}

/** The result remembers what it has stated, so it must get the items in the order of the report. */
export function conciseItems(review: Review, markup: Markup): (items: readonly ItemReview[]) => readonly ListItem[] {
  const printer = new StatementPrinter(markup);
  return (items) => {
    const descriptions = items.map((item) => describe(item, review, markup, printer));
    return joinNeighbours(descriptions).map(({ label, titles, grounds, lines }) => ({
      content: [label, ...titles.map(markup.strong), grounds].join(' '),
      children: lines.map((content) => ({ content })),
    }));
  };
}

function describe(item: ItemReview, review: Review, markup: Markup, printer: StatementPrinter): Description {
  const { id, title } = item;
  const lists = statementsOf(item, review, markup);
  // References are collected before printing, or the item would refer to itself.
  const references = new Set(lists.flat().flatMap((statement) => printer.referenceTo(statement) ?? []));
  const remarks = itemRemarks(item, review, markup).map(({ content }) => content);
  const lines = [...remarks, ...lists.flatMap((statements) => printer.print(statements, id))];
  return {
    label: verdictLabel(item, markup),
    titles: [`${id} ${title}.`],
    grounds: groundsOf(item, [...references], review, markup),
    lines,
  };
}

/** The question of an open item, the reason for the verdict, where else the report gives evidence, and examples of what passes. */
function groundsOf(item: ItemReview, references: readonly string[], review: Review, markup: Markup): string {
  const { text, place } = markup;
  const question = isOpen(item) ? questionOf(item, review) : '';
  const reasons = [question, reasonOfVerdict(item, review), ...(item.lean?.because ?? [])].map(text);
  const seeAlso = references.length > 0 ? `See ${references.join(', ')}.` : '';
  const passing = item.verdict === 'pass' ? item.evidence.filter(({ verdict }) => verdict === 'holds') : [];
  return [...reasons, startingPoint(item, markup), seeAlso, firstOf([...new Set(passing.map(place))], EXAMPLES)].filter(Boolean).join(' ');
}

/** Consecutive items share a line if everything that is said of them is equal. */
function joinNeighbours(descriptions: readonly Description[]): readonly Description[] {
  return descriptions.reduce<readonly Description[]>((joined, next) => {
    const last = joined.at(-1);
    const isEqual = last?.label === next.label && last.grounds === next.grounds && last.lines.length + next.lines.length === 0;
    return isEqual ? joined.with(-1, { ...last, titles: [...last.titles, ...next.titles] }) : [...joined, next];
  }, []);
}
