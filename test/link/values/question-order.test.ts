import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { possibleValuesOf } from '../../../src/link/values/abstract.ts';
import { programOf } from '../../support/program.ts';

const HELPERS = `
const scopes = { plans: 'global', orders: 'tenant' };
function scopeOf(name) { return scopes[name]; }
function facade(tenant) {
  function table(name) { if (scopeOf(name) === 'global') return 'everyone'; return tenant; }
  function owns(name) { if (name === tenant) return 'own'; return 'foreign'; }
  return { table, owns };
}
function through(name) { return facade('c').table(name); }
function isOne(value) { if (value === 1) return 'one'; return 'other'; }
`;

/** Calls that a cache could take for each other, with their possible values. */
const QUESTIONS: readonly (readonly [string, readonly string[]])[] = [
  [`facade('a').table('orders')`, ['a']],
  [`facade('b').table('orders')`, ['b']],
  [`facade('a').table('plans')`, ['everyone']],
  [`facade('a').owns('a')`, ['own']],
  [`facade('b').owns('a')`, ['foreign']],
  [`through('orders')`, ['c']],
  [`isOne(1)`, ['one']],
  [`isOne('1')`, ['other']],
];

it('gives each caller of a shared helper its own result, in any order of questions', async () => {
  const text = HELPERS + QUESTIONS.map(([call]) => `ask(${call});`).join('\n');
  const orders = fc.shuffledSubarray([...QUESTIONS.entries()], { minLength: 1 });
  await fc.assert(
    fc.property(orders, (order) => {
      const program = programOf({ 'main.js': text });
      const unit = program.unit('main.js');
      const asked = unit.index.callsNamed.get('ask');
      for (const [index, [call, expected]] of order) {
        const found = possibleValuesOf(program.evaluate({ unit, id: asked[index].arguments[0].value }));
        expect(found, call).toEqual(expected.map((value) => ({ is: 'constant', value })));
      }
    }),
    { numRuns: 40 },
  );
});
