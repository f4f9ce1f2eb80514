import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { limits } from '../../../src/link/query/limits.ts';
import { possibleValuesOf } from '../../../src/link/values/abstract.ts';
import { traced } from '../../../src/link/query/truncation.ts';
import { rotatingVariables } from '../../support/generated.ts';
import { programOf } from '../../support/program.ts';

/** Returns a function that evaluates the argument of one `ask(…)`. */
function questionsIn(text: string) {
  const program = programOf({ 'a.js': text });
  const unit = program.unit('a.js');
  const asked = unit.index.callsNamed.get('ask');
  return { program, ask: (index: number) => program.evaluate({ unit, id: asked[index].arguments[0].value }) };
}

/** Ways to define `v` from `before`, through a later write, a member or a cycle. */
const LINKS = {
  later: (v: string, before: string) => `const ${v} = {}; ${v}.x = ${before}.x;`,
  jump: (v: string, before: string) => `const ${v} = { x: ${before}.x };`,
  cycle: (v: string, before: string) => `const ${v} = { x: ${before}.x }; if (more()) ${v}.x = ${v}.x || 2;`,
};

const chain = (links: readonly (keyof typeof LINKS)[]): string =>
  `const v0 = { x: 1 };\n${links.map((link, at) => `${LINKS[link](`v${at + 1}`, `v${at}`)} ask(v${at + 1}.x);`).join('\n')}`;

it('gives an unknown value at the guard of the stack, and the limit to every reader', () => {
  const { ask } = questionsIn(chain(Array(limits.values.stack).fill('later')));
  const last = limits.values.stack - 1;
  const stopped = { value: { is: 'unknown' }, trace: ['values.stack'] };
  expect([last, last, last - 1].map((index) => traced(() => ask(index)))).toMatchObject([stopped, stopped, stopped]);
  expect(traced(() => ask(50))).toEqual({ is: 'constant', value: 1 });
});

it('follows a small cycle, and records the limit for a large one', () => {
  const valueIn = (size: number) => traced(() => questionsIn(rotatingVariables(size).replace('probe', 'ask')).ask(0));
  expect(valueIn(10).options).toHaveLength(10);
  expect(valueIn(limits.values.cycleJumps + 10)).toMatchObject({ value: { is: 'unknown' }, trace: ['values.cycleJumps'] });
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

it('gives the same result in any order of questions, on both sides of the guard', async () => {
  const link = fc.oneof({ weight: 8, arbitrary: fc.constant('jump' as const) }, fc.constantFrom('later' as const, 'cycle' as const));
  const links = fc.array(link, { minLength: 200, maxLength: 200 });
  const order = fc.shuffledSubarray([...Array(200).keys()], { minLength: 10, maxLength: 10 });
  const told = (ask: ReturnType<typeof questionsIn>['ask'], index: number) =>
    possibleValuesOf(ask(index)).map((one) => (one.is === 'constant' ? one.value : one.is));
  await fc.assert(
    fc.property(links, order, (kinds, indexes) => {
      const text = chain(kinds);
      const { ask } = questionsIn(text);
      expect(indexes.map((index) => told(ask, index))).toEqual(indexes.map((index) => told(questionsIn(text).ask, index)));
    }),
    { numRuns: 20, seed: 1 },
  );
});
