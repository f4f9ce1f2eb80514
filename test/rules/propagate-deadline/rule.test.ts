import { describe, expect, it } from 'vitest';
import rule from '../../../rules/propagate-deadline/index.ts';
import type { DeadlineHandOff } from '../../../src/link/program-facts.ts';
import { at, axios, handOff, judgeOne } from '../../support/facts.ts';

const judge = (some: Partial<DeadlineHandOff>) => judgeOne(rule, { handOffs: [handOff(some)] });

describe('propagate-deadline', () => {
  it('reports a call that omits the received signal, and points to the signal', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'signal',
      severity: 'medium',
      location: at(5),
      related: [{ location: at(4), message: 'options.signal is given here' }],
    });
    expect(judgement.message).toContain('`options.signal` is received but not passed to `search.get`.');
    expect(judgement.message).toContain('pass `signal: options.signal` in the options');
  });

  it('advises AbortSignal.timeout for a duration that is not passed on', () => {
    expect(judge({ kind: 'time', given: 'timeoutMs', option: { path: 'signal', isSignal: true } })).toMatchObject({
      messageId: 'time',
      message: expect.stringContaining('`signal: AbortSignal.timeout(timeoutMs)` in the options') as string,
    });
  });

  it('advises passing the signal as an argument to a project function', () => {
    const { library, ...own } = handOff({ given: 'signal', callee: 'readProduct' });
    expect(library).toBe(axios);
    expect(judgeOne(rule, { handOffs: [own] }).message).toContain('pass `signal` as an argument of `readProduct`.');
  });

  it('accepts a forwarded signal, and is unknown when its use is unresolved', () => {
    expect(judge({ passed: { kind: 'yes' } }).verdict).toBe('holds');
    expect(judge({ passed: { kind: 'unknown', reason: 'signal is used in another way' } })).toMatchObject({
      verdict: 'unknown',
      reason: 'signal is used in another way',
    });
  });
});
