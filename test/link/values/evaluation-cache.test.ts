import { expect, it } from 'vitest';
import { INTERMEDIATE_RESULTS } from '../../../src/link/values/evaluation-cache.ts';
import { dependentVariables } from '../../support/generated.ts';
import { programOf } from '../../support/program.ts';

it('discards the intermediate results of cycles, and keeps those that were asked for', () => {
  const functions = Array.from({ length: 100 }, (_, index) => `function f${index}(items) { ${dependentVariables(10, 4)} }`);
  const program = programOf({ 'a.js': functions.join('\n') });
  const unit = program.unit('a.js');
  if (unit === undefined) throw new Error('no unit');
  const ids = [...unit.facts.values.keys()];
  const results = ids.map((id) => program.evaluate({ unit, id }));

  const { steps } = program.evaluation;
  const kept = [...program.states.of(unit).answers.values()].reduce(
    (sum, entry) => sum + (entry.is === undefined ? (entry.truncated?.size ?? 0) : 0),
    0,
  );
  expect(steps).toBeGreaterThan(2 * INTERMEDIATE_RESULTS);
  expect(kept).toBeLessThanOrEqual(INTERMEDIATE_RESULTS + ids.length);
  expect(ids.every((id) => program.evaluate({ unit, id }) === results[id])).toBe(true);
  expect(program.evaluation.steps).toBe(steps);
});
