import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-fencing/index.ts';
import type { CriticalSection, LockAcquisition, SectionEffect, TwoStepLock } from '../../../src/link/program-facts.ts';
import { at, effect, judgeOne, lock, redlock } from '../../support/facts.ts';

const judge = (some: Partial<LockAcquisition>) => judgeOne(rule, { locks: [lock(some)] });
const section = (effects: readonly SectionEffect[], more: Partial<CriticalSection> = {}): CriticalSection => ({
  seen: 'here',
  effects,
  complete: true,
  ...more,
});

describe('require-fencing: what breaks', () => {
  it('reports an unfenced payment as critical', () => {
    const judgement = judge({ section: section([effect({}), effect({ callee: 'bank.post', location: at(4), money: true })]) });
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'unfenced',
      severity: 'critical',
      related: [
        { location: at(3), message: 'this write is not fenced', call: 'pool.query' },
        { location: at(4), message: 'this write is not fenced', call: 'bank.post' },
      ],
    });
    expect(judgement.message).toContain("`bank.post` (orders.ts:4) still succeeds after the lock's 10 s lease has expired.");
  });

  it('reports an unfenced read-modify-write as high', () => {
    expect(judge({ section: section([effect({ late: 'lost-update' })]) })).toMatchObject({ verdict: 'breaks', severity: 'high' });
  });

  it('reports a write on another connection than the lock', () => {
    expect(judge({ scope: 'transaction', ttl: { kind: 'bound' }, section: section([effect({})]) })).toMatchObject({
      verdict: 'breaks',
      messageId: 'otherConnection',
    });
  });

  it('reports an unfenced write even if the lock renews itself', () => {
    expect(judge({ extends: true, section: section([effect({})]) }).verdict).toBe('breaks');
  });

  it('is unknown for an unseen critical section, whatever it is given', () => {
    const absent = (given?: CriticalSection['given']) => judge({ section: section([], { seen: 'elsewhere', ...(given && { given }) }) });
    expect(absent('nothing')).toMatchObject({ verdict: 'unknown' });
    expect(absent('signal')).toMatchObject({ verdict: 'unknown', reason: 'the critical section receives a signal, but was not analysed' });
    expect(absent().verdict).toBe('unknown');
  });

  it('reports a lock that is taken in two steps, where doing the work twice does harm', () => {
    const two = (some: Partial<TwoStepLock>) =>
      judgeOne(rule, {
        twoStepLocks: [{ location: at(2), what: 'cache.set', library: redlock, looked: at(1), effects: [], complete: true, ...some }],
      });
    expect(two({ effects: [effect({})] })).toMatchObject({
      verdict: 'breaks',
      messageId: 'twoSteps',
      severity: 'high',
      related: [{ location: at(1) }, { location: at(3) }],
    });
    expect(two({ effects: [effect({ late: 'lost-update' })] })).toMatchObject({ verdict: 'breaks', severity: 'high' });
    expect(two({ effects: [effect({ fence: 'unique' })] }).verdict).toBe('holds');
    expect(two({ complete: false }).verdict).toBe('unknown');
  });

  it('yields to no-homegrown-leader-election for a leadership lock', () => {
    expect(judge({ purpose: 'leadership', section: section([effect({})]) }).yieldsTo?.rules).toEqual(['no-homegrown-leader-election']);
  });
});

describe('require-fencing: what is not reported', () => {
  it.each(['token', 'version', 'unique', 'same-transaction', 'earlier-check'] as const)('accepts a write that is fenced by %s', (fence) => {
    expect(judge({ section: section([effect({ fence })]) })).toMatchObject({ verdict: 'holds', reason: 'every write is guarded' });
  });

  it('accepts a write that is harmless after the lock expires', () => {
    expect(judge({ section: section([effect({ late: 'harmless' })]) }).verdict).toBe('holds');
  });

  it.each(['cooldown', 'claim'] as const)('does not apply to a %s', (purpose) => {
    expect(judge({ purpose, section: section([effect({})]) }).verdict).toBe('not-applicable');
  });

  it('leaves a lock without a lease to require-lock-ttl', () => {
    expect(judge({ ttl: { kind: 'none' }, section: section([effect({})]) }).verdict).toBe('not-applicable');
  });

  it('is unknown when the fence, the harm or the critical section is unresolved', () => {
    expect(judge({ section: section([effect({ fence: 'unknown' })]) }).verdict).toBe('unknown');
    expect(judge({ section: section([effect({ late: 'unknown' })]) }).verdict).toBe('unknown');
    expect(judge({ section: section([], { complete: false }) }).verdict).toBe('unknown');
  });

  it('reports one unfenced write even if the rest of the section is unresolved', () => {
    expect(judge({ section: section([effect({ fence: 'unknown' }), effect({})], { complete: false }) }).verdict).toBe('breaks');
  });
});

describe('require-fencing, of several writes', () => {
  it('names the write that is fewest calls away from the lock holder', () => {
    const effects = [effect({ callee: 'tally.insert', hops: 4 }), effect({ callee: 'orders.insert', hops: 1 })];
    expect(judgeOne(rule, { locks: [lock({ section: { seen: 'here', effects, complete: true } })] }).message).toMatch(
      /^`orders\.insert` \(orders\.ts:3\) still succeeds/,
    );
  });
});
