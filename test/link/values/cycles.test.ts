import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { possibleValuesOf, type Abstract } from '../../../src/link/values/abstract.ts';
import { rings, textOfRing } from '../../support/cycles.ts';
import { programOf } from '../../support/program.ts';
import { scratch } from '../../support/scratch.ts';

const numRuns = Number(process.env.PROPERTY_RUNS ?? 150);
const seed = Number(process.env.PROPERTY_SEED ?? 1);

/** Returns a function that describes a value of the text, with the order of its alternatives and their members. */
function valuesOf(text: string) {
  const program = programOf({ 'a.js': text });
  const unit = program.unit('a.js');
  const shape = (value: Abstract): unknown[] => [
    value.fallback,
    ...possibleValuesOf(value).map((one) => [one.is, 'value' in one ? one.value : undefined, 'ref' in one ? one.ref.id : undefined]),
  ];
  const told = (id: number) => {
    const value = program.evaluate({ unit, id });
    return JSON.stringify([shape(value), shape(program.property(value, 'x'))]);
  };
  return {
    told,
    ids: [...unit.facts.values.keys()],
    asked: unit.index.callsNamed.get('ask').map((call) => call.arguments[0].value),
    program,
    unit,
  };
}

it('gives each value of a ring as a first question gets it, in any order of questions', async () => {
  await fc.assert(
    fc.property(rings, fc.integer(), async (ring, order) => {
      const text = textOfRing(ring);
      const { told, ids } = valuesOf(text);
      const [shuffled] = await fc.sample(fc.shuffledSubarray(ids, { minLength: ids.length }), { numRuns: 1, seed: order });
      const answers = shuffled.map(told);
      const [forwards, backwards] = [valuesOf(text), valuesOf(text)];
      ids.forEach(forwards.told);
      ids.toReversed().forEach(backwards.told);
      expect(shuffled.map(forwards.told), text).toEqual(answers);
      expect(shuffled.map(backwards.told), text).toEqual(answers);
      expect(valuesOf(text).told(shuffled.at(-1)), text).toEqual(answers.at(-1));
    }),
    { numRuns, seed },
  );
}, 600_000);

it('reports every request of a ring, without an internal fault', async () => {
  const sample = await fc.sample(rings, { numRuns, seed });
  const files = Object.fromEntries(sample.map((ring, at) => [`src/ring${at}.js`, textOfRing(ring)]));
  // Where no file mentions a signal, even unknown options count as having none.
  const root = scratch({ ...files, 'src/bounded.js': 'export const load = (url) => fetch(url, { signal: AbortSignal.timeout(5000) });' });
  const { findings, warnings } = await analyse({ root, contexts: ['server'], rules: ['require-timeout'] });
  expect(warnings).toEqual([]);
  const reported = (at) => findings.filter(({ location }) => location.path === `src/ring${at}.js`).length;
  // A later write replaces the member of a literal, so such a ring may have no first value.
  expect(sample.filter((ring, at) => ring.home !== 'laterWrites' && reported(at) !== ring.writes.length)).toEqual([]);
}, 600_000);

it.each([
  ['a loop counter', 'let n = 0; while (more()) n = n + 1; ask(n);'],
  ['a counter in a field', 'class C { n = 0; add() { this.n = this.n + 1; } get() { ask(this.n); } }'],
  ['a switch in a field', 'class C { n = 0; flip() { this.n = this.n ? 0 : other(); } get() { ask(this.n); } }'],
  ['a counter behind a copy', 'let a = 0, b = 0; while (more()) { a = b + 1; b = a; } ask(b);'],
])('does not take %s for its first values', (_, text) => {
  const { program, unit, asked } = valuesOf(text);
  expect(possibleValuesOf(program.evaluate({ unit, id: asked[0] })).some(({ is }) => is !== 'constant')).toBe(true);
});
