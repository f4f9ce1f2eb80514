/** Prints statements without repeating one. */
import { groupBy } from '../../group-by.ts';
import type { Markup } from '../markup.ts';
import { firstOf, firstSentence, placeLabel } from '../phrases.ts';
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
    // One example is enough of unknown sites, and of the places of one risk.
    const groups = groupAlike(unstated).slice(0, unstated.every(({ id }) => id === unstated[0]?.id) ? 1 : limits.evidence);
    const printed = groups.flatMap((group) => group.slice(0, limits.evidence));
    for (const statement of printed) this.#printedIn.set(keyOf(statement), `item ${text(itemId)}`);
    const lines = groups.map((group) => groupLine(group, this.#markup));
    const omitted = unstated.length - groups.flat().length;
    return omitted > 0 ? [...lines, `${omitted} more in JSON.`] : lines;
  }
}

function keyOf({ label, message, at, id }: Statement): string {
  return [label, message, placeLabel(at), id].join('\n');
}

type Group = readonly [Statement, ...Statement[]];

function groupAlike(statements: readonly Statement[]): readonly Group[] {
  return [...groupBy(statements, (statement) => [statement.label, faultOf(statement), statement.rule].join('\n')).values()];
}

function groupLine(group: Group, markup: Markup): string {
  const { text, code, strong, place, limits } = markup;
  const [first] = group;
  const places = new Set(group.map(({ at, id }) => (id === undefined ? place(at) : `${place(at)} (id ${code(id)})`)));
  const where = firstOf([...places], first.id === undefined ? EXAMPLES : limits.evidence);
  const rule = first.rule === undefined ? '' : ` ${markup.rule(first.rule)}`;
  return `${strong(first.label)} ${where}: ${text(faultOf(first))}${rule}`;
}

/** A finding is given by its fault. Its risk states the consequence and the fix, and `check` has the advice for each place. */
function faultOf({ label, message, rule, id }: Statement): string {
  return rule !== undefined && id !== undefined && label.startsWith('Fails') ? firstSentence(message) : message;
}
