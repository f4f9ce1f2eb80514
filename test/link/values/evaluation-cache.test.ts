import fc from 'fast-check';
import { expect, it } from 'vitest';
import { limits } from '../../../src/link/query/limits.ts';
import { possibleValuesOf, recursive } from '../../../src/link/values/abstract.ts';
import { INTERMEDIATE_RESULTS } from '../../../src/link/values/evaluation-cache.ts';
import { dependentFields } from '../../support/generated.ts';
import { programOf } from '../../support/program.ts';

it('discards the intermediate results of cycles, and keeps those that were asked for', () => {
  const functions = Array.from({ length: 40 }, (_, index) => `function f${index}() { ${dependentFields(10)} }`);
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
  expect(kept).toBeGreaterThan(0);
  expect(kept).toBeLessThanOrEqual(INTERMEDIATE_RESULTS + ids.length);
  expect(ids.every((id) => program.evaluate({ unit, id }) === results[id])).toBe(true);
  expect(program.evaluation.steps).toBe(steps);
});

/** Returns a function that evaluates the argument of one `ask(…)`. */
function questionsIn(text: string) {
  const program = programOf({ 'a.js': text });
  const unit = program.unit('a.js');
  const asked = unit.index.callsNamed.get('ask');
  return { program, ask: (index: number) => program.evaluate({ unit, id: asked[index].arguments[0].value }) };
}

/** Ways to define `v` from `before`, each of which costs a lap, a jump, or runs out of laps. */
const LINKS = {
  lap: (v: string, before: string) => `const ${v} = {}; ${v}.x = ${before}.x;`,
  jump: (v: string, before: string) => `const ${v} = { x: ${before}.x };`,
  cycle: (v: string, before: string) => `const ${v} = { x: ${before}.x }; if (more()) ${v}.x = ${v}.x || 2;`,
};

const chain = (links: readonly (keyof typeof LINKS)[]): string =>
  `const v0 = { x: 1 };\n${links.map((link, at) => `${LINKS[link](`v${at + 1}`, `v${at}`)} ask(v${at + 1}.x);`).join('\n')}`;

it('follows as many later writes as it has laps', () => {
  const { laps } = limits.values;
  const { ask } = questionsIn(chain(Array(laps + 1).fill('lap')));
  expect([ask(laps - 1), ask(laps)]).toEqual([{ is: 'constant', value: 1 }, recursive]);
});

it.each([
  ['a loop variable', 'let x = given; while (x.endsWith("/")) x = x.slice(0, -1); const v0 = { x };'],
  ['a member that is written from itself', 'const v0 = { x: given }; v0.x = v0.x + "/";'],
])('does not compute %s again at each depth', (_, start) => {
  const stepsAfter = (first: string): number => {
    const { program, ask } = questionsIn(chain(Array(30).fill('jump')).replace('const v0 = { x: 1 };', first));
    ask(0);
    const { steps } = program.evaluation;
    for (let index = 1; index < 30; index += 1) ask(index);
    return program.evaluation.steps - steps;
  };
  expect(stepsAfter(start)).toBe(stepsAfter('const v0 = { x: given };'));
});

it('gives the same result in any order of questions, on both sides of both budgets', () => {
  const link = fc.oneof({ weight: 8, arbitrary: fc.constant('jump' as const) }, fc.constantFrom('lap' as const, 'cycle' as const));
  const links = fc.array(link, { minLength: 80, maxLength: 80 });
  const order = fc.shuffledSubarray([...Array(80).keys()], { minLength: 20 });
  const told = (ask: ReturnType<typeof questionsIn>['ask'], index: number) =>
    possibleValuesOf(ask(index)).map((one) => (one.is === 'constant' ? one.value : one.is));
  fc.assert(
    fc.property(links, order, (kinds, indexes) => {
      const text = chain(kinds);
      const { ask } = questionsIn(text);
      expect(indexes.map((index) => told(ask, index))).toEqual(indexes.map((index) => told(questionsIn(text).ask, index)));
    }),
    { numRuns: 20, seed: 1 },
  );
});
