/** Joins the conflict clauses that an insert may end with, so that the assembled statement keeps what they share. */
import { ADDS_TO_COLUMN, CONFLICT_CLAUSE_HEAD } from '../sql/repeated-writes.ts';
import { UPDATES_ON_CONFLICT } from '../sql/verbs.ts';
import type { Ref } from './abstract.ts';

/** Text, and the expressions that stay interpolated: values, unresolved fragments, and fragments that only some paths add. */
export type Pieces = readonly (string | Ref)[];

interface ConflictClause {
  /** `ON CONFLICT (a, b)` */
  readonly head: string;
  readonly action: Pieces;
}

/**
 * One clause for all alternatives, or undefined if one of them is no conflict clause. It names a target only if all have the same one,
 * and takes the action that is least safe to repeat.
 */
export function sharedConflictClause(alternatives: readonly Pieces[]): Pieces | undefined {
  const clauses = alternatives.flatMap((pieces) => asConflictClause(pieces) ?? []);
  const [first] = clauses;
  if (first === undefined || clauses.length < alternatives.length) return undefined;
  const withAction = (pattern: Pick<RegExp, 'test'>): ConflictClause | undefined =>
    clauses.find(({ head, action }) => pattern.test(`${head} ${textOf(action)}`));
  const { action } = withAction(ADDS_TO_COLUMN) ?? withAction(UPDATES_ON_CONFLICT) ?? first;
  return [' ', clauses.every(({ head }) => head === first.head) ? first.head : 'ON CONFLICT', ' ', ...action];
}

function asConflictClause(pieces: Pieces): ConflictClause | undefined {
  const firstRef = pieces.findIndex((piece) => typeof piece !== 'string');
  const end = firstRef < 0 ? pieces.length : firstRef;
  const text = textOf(pieces.slice(0, end));
  const head = CONFLICT_CLAUSE_HEAD.exec(text)?.[0];
  return head === undefined ? undefined : { head: head.trim(), action: [text.slice(head.length), ...pieces.slice(end)] };
}

function textOf(pieces: Pieces): string {
  return pieces.map((piece) => (typeof piece === 'string' ? piece : '?')).join('');
}
