import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-coordination-in-hot-path/index.ts';
import type { CoordinationOnEntry } from '../../../src/link/program-facts.ts';
import { at, coordination, judgeOne } from '../../support/facts.ts';

const judge = (some: Partial<CoordinationOnEntry>) => judgeOne(rule, { coordinations: [coordination(some)] });

describe('no-coordination-in-hot-path', () => {
  it('reports a lock taken on every request, with the call path', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({
      verdict: 'breaks',
      messageId: 'lock',
      severity: 'medium',
      location: at(5),
      related: [{ location: at(9), message: 'calls redlock.acquire' }],
    });
    expect(judgement.message).toContain('`redlock.acquire` takes a distributed lock on every request to `app.post /orders`.');
  });

  it('reports an etcd call on every request with a specific message', () => {
    const judgement = judge({ operation: { kind: 'service', callee: 'etcd.get', library: { id: 'etcd3', title: 'etcd3' } } });
    expect(judgement.message).toContain('`etcd.get` calls a coordination service on every request to `app.post /orders`.');
  });

  it.each([
    ['etcd.get', false, 'Watch the keys'],
    ['etcd.delete', true, 'Keep data that requests change in a database'],
  ])('fits its advice to %s', (callee, mayWrite, advice) => {
    expect(judge({ operation: { kind: 'service', callee, mayWrite, library: { id: 'etcd3', title: 'etcd3' } } }).message).toContain(advice);
  });

  it.each([
    ['job', 'a job'],
    ['cron', 'a schedule'],
    ['message', 'a message handler'],
  ] as const)('accepts a lock in a %s', (by, words) => {
    expect(judge({ entry: { what: 'new Worker', by } })).toMatchObject({
      verdict: 'holds',
      reason: `it is reached from ${words}, not from a request`,
    });
  });

  it('is unknown for a lock that is taken conditionally', () => {
    expect(judge({ reached: { kind: 'unknown', reason: 'a condition' } })).toMatchObject({ verdict: 'unknown', reason: 'a condition' });
  });
});
