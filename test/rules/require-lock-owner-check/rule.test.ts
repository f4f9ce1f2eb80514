import { describe, expect, it } from 'vitest';
import rule from '../../../rules/require-lock-owner-check/index.ts';
import type { LockRelease } from '../../../src/link/program-facts.ts';
import { judgeOne, release } from '../../support/facts.ts';

const judge = (owner: LockRelease['owner']) => judgeOne(rule, { releases: [release({ owner })] });

describe('require-lock-owner-check', () => {
  it.each([
    ['plain-delete', 'plainDelete', '`redis.del` releases the lock without checking who holds it.'],
    ['constant-owner', 'constantOwner', '`redis.del` checks an owner value that all holders share.'],
    ['read-then-delete', 'readThenDelete', '`redis.del` releases the lock in a separate step from the owner check.'],
  ] as const)('reports %s', (why, messageId, what) => {
    const judgement = judge({ kind: 'unchecked', why });
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId, severity: 'high' });
    expect(judgement.message?.startsWith(what)).toBe(true);
  });

  it('accepts a release that checks the owner', () => {
    expect(judge({ kind: 'checked' }).verdict).toBe('holds');
  });

  it('is silent where the script is not known', () => {
    expect(judge({ kind: 'unknown', reason: 'the script is a parameter' })).toMatchObject({
      verdict: 'unknown',
      reason: 'the script is a parameter',
    });
  });
});
