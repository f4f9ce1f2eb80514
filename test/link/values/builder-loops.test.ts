import { describe, expect, it } from 'vitest';
import { sharedBuilder } from '../../../bench/scale/shared-functions.ts';
import { possibleValuesOf, type Abstract } from '../../../src/link/values/abstract.ts';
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

describe('a query builder that is reassigned in a loop', () => {
  it('is evaluated once for all callers if it has too many states', () => {
    const stepsFor = (routes: number): number => evaluateSearches(sharedBuilder(10, routes)).program.evaluation.steps;
    const perFurtherCaller = (stepsFor(21) - stepsFor(1)) / 20;
    expect(perFurtherCaller).toBeLessThan(stepsFor(1) / 5);
  });

  it('keeps the arguments of its caller if it has few states', () => {
    const { results } = evaluateSearches(`import knex from 'knex';
      const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });
      function search(table, terms) {
        let query = db(table);
        for (const term of terms) query = query.whereNot(term);
        query = query.offset(10);
        return query;
      }
      search('books', process.argv);`);
    const states = results.flatMap(possibleValuesOf);
    expect(states.length).toBeGreaterThan(1);
    expect(states.every((state) => state.is === 'library' && state.from?.creation?.frame !== undefined)).toBe(true);
  });
});
