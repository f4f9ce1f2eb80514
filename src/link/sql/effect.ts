import type { PlainEffect } from '../program-facts.ts';
import { allAssignments } from './clauses.ts';
import { clausesOf, writesIn } from './queries.ts';
import { keywords } from './keywords.ts';

const UPSERT = keywords(/on\s+conflict|on\s+duplicate\s+key/i);
const SUM = /^\(?(?:[\w"`.]+|coalesce\([^()]*\)) ?(?:\+|-(?!>))/i;

/** What running the statement twice would do. */
export function effectOfStatement(text: string): PlainEffect {
  switch (verbOf(text)) {
    case 'select':
    case 'show':
    case 'explain':
      return 'read';
    case 'insert':
      return UPSERT.test(text) ? 'idempotent' : 'write';
    case 'delete':
      return 'idempotent';
    case 'update':
      return allAssignments(text).some(({ value }) => SUM.test(value)) ? 'write' : 'idempotent';
    default:
      return 'unknown';
  }
}

/** Of `WITH … UPDATE …` what it comes to: the queries in front only bring rows, unless one of them writes. */
function verbOf(text: string): string | undefined {
  const verb = /^\s*(\w+)/.exec(text)?.[1]?.toLowerCase();
  if (verb !== 'with') return verb;
  return clausesOf(writesIn(text)[0], 'insert', 'update', 'delete', 'merge')[0]?.keyword ?? 'select';
}
