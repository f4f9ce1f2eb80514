import { describe, expect, test } from 'vitest';
import { sitesOf } from '../../../src/recognisers/index.ts';
import type { RetryConstruct } from '../../../src/link/program-facts.ts';
import { callNet, nestedFinally, nestedTries, optionalWaits, switchInTry } from '../../support/generated.ts';
import { programOf } from '../../support/program.ts';

const retriesIn = (text: string): readonly RetryConstruct[] => sitesOf(programOf({ 'a.js': text }), 'a.js').retries;

/** Ways are not counted from outside: without a bound each of these outlasts any patience. */
describe('path enumeration in a function', () => {
  test.each<[string, string]>([
    ['many waits, each under its own condition', optionalWaits(60)],
    ['nested try blocks', nestedTries(60)],
    ['nested finally blocks', nestedFinally(60)],
    ['methods that all call each other', callNet(16)],
    ['a long switch', switchInTry(300)],
  ])('terminates on %s', (_, text) => {
    expect(() => retriesIn(text)).not.toThrow();
  });
});

test('a retry loop has the same attempts and calls with 3 or 60 conditional waits', () => {
  for (const count of [3, 60]) {
    const [retry] = retriesIn(optionalWaits(count));
    expect(retry).toMatchObject({ form: 'loop', attempts: { kind: 'finite', count: 5 }, runs: [{ callee: 'fetch' }] });
  }
});
