import { expect, test } from 'vitest';
import { helpersOf, policyOf } from '../../../src/recognisers/retries/helpers/helper.ts';
import { retriesOf } from '../../../src/recognisers/retries/sites.ts';
import { defineQuery } from '../../../src/link/query/index.ts';
import type { Program } from '../../../src/link/values/index.ts';
import { programOf } from '../../support/program.ts';
import { retriesIn } from './support.ts';

const times = (length: number, line: (index: number) => string): string => Array.from({ length }, (_, index) => line(index)).join('\n');

/** Each branch doubles the failure paths. */
const remember = (branches: number): string => `
  import { setTimeout as sleep } from 'node:timers/promises';
  export async function remember(load, options) {
    for (let failures = 0; ; failures++) {
      let grade = 0;
      ${times(branches, (index) => `if (options.mark${index} > options.floor${index}) grade += 1;`)}
      try { return await load(grade); } catch (error) {
        if (failures >= options.limit) throw error;
        await sleep(options.delay);
      }
    }
  }`;

const callers = (length: number): string => `
  import { remember } from './remember';
  ${times(length, (index) => `export const f${index} = () => remember(() => fetch('https://a.dev'), { limit: ${index + 1}, delay: ${index + 1}00 });`)}`;

function stepsFor(branches: number, length: number): number {
  const program = programOf({ 'remember.ts': remember(branches), 'service.ts': callers(length) });
  expect(retriesOf(program, program.unit('service.ts'))).toHaveLength(length);
  return program.effort.spent.total;
}

test('each caller of a helper with many paths keeps its own limit', () => {
  const limits = retriesIn(callers(3), { 'remember.ts': remember(6) }).map(({ attempts }) => attempts);
  expect(limits).toEqual([2, 3, 4].map((count) => ({ kind: 'finite', by: 'count', count })));
});

test('a further caller pays for each test of the helper, and not for each of its 64 paths', () => {
  const added = (branches: number): number => stepsFor(branches, 20) - stepsFor(branches, 10);
  expect(added(6)).toBeLessThan(added(0) * 6);
});

function helpersIn(text: string) {
  const program = programOf({ 'helper.ts': text });
  const unit = program.unit('helper.ts');
  const id = unit.facts.functions.findIndex(({ name }) => name === 'remember');
  return { program, unit, id, helpers: helpersOf(program, { is: 'function', unit, function: id }) };
}

test('two retries of one function do not share a policy for the same caller', () => {
  const loop = (limit: number): string => `for (let n = 0; n < ${limit}; n++) { try { return await load(); } catch { await sleep(9); } }`;
  const { program, unit, id, helpers } = helpersIn(`import { setTimeout as sleep } from 'node:timers/promises';
    async function remember(load) { ${loop(2)} ${loop(5)} }
    remember(() => fetch('https://a.dev'));`);
  const frame = program.frame(
    { is: 'function', unit, function: id },
    { unit, call: unit.facts.calls.find((call) => unit.callName(call) === 'remember') },
  );
  expect(frame).toBeDefined();
  expect(helpers.map((helper) => policyOf(program, helper, frame).attempts)).toMatchObject([{ count: 2 }, { count: 5 }]);
});

test('a policy that is first asked inside a cycle does not keep an intermediate value', () => {
  const { program, helpers } = helpersIn(remember(0));
  const settled = helpers[0].policyFor();
  const count = defineQuery((): number => Math.min(3, Number((policyOf(program, helper).attempts as { count?: number }).count) + 1), {
    initial: 0,
  }) as (program: Program) => number;
  const helper = {
    ...helpers[0],
    policyFor: () => ({ ...settled, attempts: { kind: 'finite', by: 'count', count: count(program) } as const }),
  };
  expect(count(program)).toBe(3);
  expect(policyOf(program, helper).attempts).toMatchObject({ count: 3 });
});
