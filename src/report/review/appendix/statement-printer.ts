/** Prints statements without repeating one, or the explanation of the line above. */
import { sentencesOf } from '../../check/sentences.ts';
import { groupBy } from '../../group-by.ts';
import type { Markup } from '../markup.ts';
import { firstOf, placeLabel } from '../phrases.ts';
import type { Statement } from './item-statements.ts';

/** How many places are listed where they are only examples. */
export const EXAMPLES = 3;

export class StatementPrinter {
  readonly #markup: Markup;
  /** For each printed statement, a reference to its item. */
  readonly #printedIn = new Map<string, string>();

  constructor(markup: Markup) {
    this.#markup = markup;
  }

  /** The risk, question or earlier item that has already made the statement. */
  referenceTo(statement: Statement): string | undefined {
    return statement.statedIn ?? this.#printedIn.get(keyOf(statement));
  }

  /** The lines for those statements that are new. Later items refer to `itemId` for them. */
  print(statements: readonly Statement[], itemId: string): readonly string[] {
    const { text, limits } = this.#markup;
    const unstated = statements.filter((statement) => this.referenceTo(statement) === undefined);
    const groups = groupAlike(unstated).slice(0, limits.evidence);
    const printed = groups.flatMap((group) => group.slice(0, limits.evidence));
    for (const statement of printed) this.#printedIn.set(keyOf(statement), `item ${text(itemId)}`);
    const lines = groups.map((group, index) => groupLine(group, groups[index - 1]?.[0], this.#markup));
    const omitted = unstated.length - groups.flat().length;
    return omitted > 0 ? [...lines, `${omitted} more in the JSON review.`] : lines;
  }
}

function keyOf({ label, message, at, id }: Statement): string {
  return [label, message, placeLabel(at), id].join('\n');
}

type Group = readonly [Statement, ...Statement[]];

/** Equal statements form a group. Groups that differ only in their first sentence are neighbours. */
function groupAlike(statements: readonly Statement[]): readonly Group[] {
  const related = [...groupBy(statements, explanationOf).values()].flat();
  return [...groupBy(related, ({ label, message, rule }) => [label, message, rule].join('\n')).values()];
}

function explanationOf(statement: Statement): string {
  return sentencesOf(statement).slice(1).join(' ');
}

function groupLine(group: Group, previous: Statement | undefined, markup: Markup): string {
  const { text, code, strong, place, limits } = markup;
  const [first] = group;
  const places = new Set(group.map(({ at, id }) => (id === undefined ? place(at) : `${place(at)} (id ${code(id)})`)));
  const where = firstOf([...places], first.id === undefined ? EXAMPLES : limits.evidence);
  const rule = first.rule === undefined ? '' : ` ${markup.rule(first.rule)}`;
  return `${strong(first.label)} ${where}: ${text(withoutRepetition(first, previous))}${rule}`;
}

/** Leaves out the consequence or the fix that the line above has given. */
function withoutRepetition(statement: Statement, previous: Statement | undefined): string {
  const [fault = '', consequence, ...fix] = sentencesOf(statement);
  if (previous === undefined || consequence === undefined) return statement.message;
  if (explanationOf(statement) === explanationOf(previous)) return `${fault} As above.`;
  if (statement.rule === undefined || fix.length === 0) return statement.message;
  const [, consequenceAbove, ...fixAbove] = sentencesOf(previous);
  if (consequence === consequenceAbove) return [fault, ...fix].join(' ');
  return fix.join() === fixAbove.join() ? `${fault} ${consequence} Fix as above.` : statement.message;
}
