import { describe, expect, it } from 'vitest';
import { sharedBuilder } from '../../../bench/scale/shared-functions.ts';
import { possibleValuesOf, type Abstract, type LibraryValue } from '../../../src/link/values/abstract.ts';
import { argument } from '../../../src/link/values/arguments.ts';
import type { Program } from '../../../src/link/values/program.ts';
import { programOf } from '../../support/program.ts';

/** The program, after the result of each call of `search` was evaluated. */
function evaluateSearches(code: string): { program: Program; results: readonly Abstract[] } {
  const program = programOf({ 'a.ts': code });
  const unit = program.unit('a.ts');
  if (unit === undefined) throw new Error('no unit');
  const calls = unit.index.callsNamed.get('search') ?? [];
  return { program, results: calls.map(({ result }) => program.evaluate({ unit, id: result })) };
}

function startOf(state: LibraryValue): LibraryValue {
  return state.from?.kind === state.kind ? startOf(state.from) : state;
}

describe('a query builder that is reassigned in a loop', () => {
  it('is evaluated once for all callers if it has too many states', () => {
    const stepsFor = (routes: number): number => evaluateSearches(sharedBuilder(10, routes)).program.evaluation.steps;
    const perFurtherCaller = (stepsFor(21) - stepsFor(1)) / 20;
    expect(perFurtherCaller).toBeLessThan(stepsFor(1) / 5);
  });

  it.each([
    ['its own client', 'db'],
    ['a client that is passed in', 'client'],
  ])('keeps the client and the table of its caller, with %s', (_, client) => {
    const { program, results } = evaluateSearches(`import knex, { type Knex } from 'knex';
      const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });
      function search(client: Knex, table, terms) {
        let query = ${client}(table);
        for (const term of terms) {
          if (term.wanted) query = query.where(term);
          else query = query.whereNot(term);
        }
        return query;
      }
      search(db, 'books', process.argv);`);
    const starts = results.flatMap(possibleValuesOf).flatMap((state) => (state.is === 'library' ? [startOf(state)] : []));
    expect(starts).not.toEqual([]);
    for (const { creation, from } of starts) {
      expect(creation && argument(program, creation, 0)).toEqual({ is: 'constant', value: 'books' });
      expect(from?.injected).toBe(false);
    }
  });
});
