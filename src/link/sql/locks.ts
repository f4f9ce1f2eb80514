/** Locks that are taken in SQL, whichever client sends the text. */
import type { LockFacts } from '../../catalog/schema.ts';
import { keywords, type Keywords } from './keywords.ts';

const session: LockFacts = {
  scope: 'session',
  extends: false,
  ownerChecked: true,
  fencingToken: false,
  evidence: [
    {
      kind: 'documented',
      address: 'https://www.postgresql.org/docs/current/explicit-locking.html#ADVISORY-LOCKS',
      says: 'held until released or the session ends',
    },
  ],
};

const transaction: LockFacts = { ...session, scope: 'transaction' };

/** The statements that acquire a lock, each with the facts of that lock. */
export const sqlLocks: readonly { readonly pattern: Keywords; readonly facts: LockFacts }[] = [
  { pattern: keywords(/\bpg_(try_)?advisory_xact_lock(_shared)?\s*\(/i), facts: transaction },
  { pattern: keywords(/\bpg_(try_)?advisory_lock(_shared)?\s*\(/i), facts: session },
  { pattern: keywords(/\bget_lock\s*\(/i), facts: session },
  { pattern: keywords(/\bselect\b.*\bfor\s+(no\s+key\s+)?update\b/is), facts: transaction },
];

/** Whether the statement takes a lock that lasts until it is released or its connection closes. */
export function takesSessionLock(text: string): boolean {
  return sqlLocks.some(({ facts, pattern }) => facts === session && pattern.test(text));
}

/** Matches a piece of text that may belong to a session lock. */
export const SESSION_LOCK_FUNCTION = /advisory_lock|get_lock/i;
/** Matches a statement that releases a session lock. */
export const sqlUnlock = /\b(pg_advisory_unlock(_all|_shared)?|release_lock)\s*\(/i;
export const FOR_UPDATE = keywords(/\bfor\s+update\b/i);
export const AGE_COMPARISON = /<|interval/i;
export const NULL_LITERAL = /^null$/i;
export const CLEARED_LITERAL = /^(null|false)$/i;
/** An insert that leaves an existing row alone. */
export const INSERT_IF_ABSENT = keywords(/\bdo\s+nothing\b|\binsert\s+ignore\b/i);

/**
 * Whether the condition requires a time to have passed: `now() - taken > interval '1 minute'`, `taken + ttl < now()`,
 * `now() > expires`; but not `expires > now()`.
 */
export function comparesAge(condition: string): boolean {
  return condition.split(/\b(?:and|or)\b/i).some((term) => {
    const [left = '', operator, right = ''] = term.split(/(<>|->>?|[<>])/);
    return (operator === '<' || operator === '>') && /\bnow\b|\b(?:current|clock)_timestamp\b/i.test(operator === '<' ? right : left);
  });
}

/** The columns that a condition requires to be unset: `locked_at IS NULL`, `locked = false`. */
export function emptyColumns(condition: string): readonly string[] {
  return [...condition.matchAll(/\b(\w{1,64})["`]?(?: is null| ?= ?false)\b/gi)].flatMap(([, name]) => name ?? []);
}

/** The name in `SELECT take_lock($1)` or `CALL take_lock(?)`. */
export function calledProcedure(text: string): string | undefined {
  return /^\s*(?:call|select(?: \* from)?)\s+(?:\w+\.)?(\w+) ?\(/i.exec(text)?.[1];
}

/** The only test of a column in a bound condition: `<>` or `IS NOT NULL`, `= 'text'`, or `= ?2?`, which gives the index of the value. */
export function testOfColumn(condition: string, column: string): 'negated' | 'literal' | number | undefined {
  const tests = [...condition.matchAll(/\b(\w{1,64})["`]? ?(?:(<>|!=|\bis not null)|= ?(?:('[^'?]*')|\?(\d+)\?)?)/gi)];
  const [only, ...others] = tests.filter(([, name = '']) => name.toLowerCase() === column.toLowerCase());
  if (only === undefined || others.length > 0) return undefined;
  const [, , negation, literal, index] = only;
  if (index !== undefined) return Number(index);
  if (negation !== undefined) return 'negated';
  return literal === undefined ? undefined : 'literal';
}

/** The arguments of the first advisory lock or unlock, without casts and spaces: `hashtext($1` in `pg_advisory_lock(hashtext($1))`. */
export function advisoryKey(text: string): string | undefined {
  const [, postgres, mysql] =
    /advisory_(?:un)?lock(?:_shared)? ?\(([^)]{1,200})|\b(?:get|release)_lock ?\(([^,)]{1,200})/i.exec(text) ?? [];
  return (postgres ?? mysql)?.replaceAll(/::\w+|\s/g, '');
}
