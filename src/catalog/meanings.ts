import type { LibraryFacts, Meaning, TermFacts } from './schema.ts';

/** What each meaning of a term is called for a reader. */
const said: Readonly<Record<Meaning, string>> = {
  'skips-duplicates': 'option of an insert: a row that is there already is not added again',
  'message-body': 'member of a request: the message itself',
  'delivered-again': 'type of a handler, or of its event: where it throws, the messages come again',
  'retried-step': 'call in a job: the function that it is given is run again where it throws',
  'stamped-by-store': 'decorator of a column: the database fills it from its own clock',
  'task-timeout': 'option of the limiter: it gives up on a task after this time',
  'own-error': 'tells the errors of this library from all others',
};

export interface Term extends TermFacts {
  readonly meaning: Meaning;
  readonly says: string;
}

/** The terms of an entry, for `explain` and the catalog's page. */
export function listTerms({ terms = {} }: LibraryFacts): readonly Term[] {
  return (Object.entries(terms) as [Meaning, TermFacts][]).map(([meaning, facts]) => ({ ...facts, meaning, says: said[meaning] }));
}
