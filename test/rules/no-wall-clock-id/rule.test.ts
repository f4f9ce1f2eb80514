import { describe, expect, it } from 'vitest';
import rule from '../../../rules/no-wall-clock-id/index.ts';
import type { ClockDecision } from '../../../src/link/program-facts.ts';
import { at, clock, judgeOne, sites } from '../../support/facts.ts';

const judge = (some: Partial<ClockDecision>) => judgeOne(rule, { clocks: [clock({ decides: 'id', subject: 'id', ...some })] });

describe('no-wall-clock-id', () => {
  it('reports an id built only from the current time', () => {
    const judgement = judge({});
    expect(judgement).toMatchObject({ verdict: 'breaks', messageId: 'clockAlone', severity: 'low' });
    expect(judgement.message).toContain('`id` is an identifier built only from the current time.');
    expect(judge({ entropy: 'none' }).messageId).toBe('clockAlone');
  });

  it('reports a timestamp id with a short random suffix', () => {
    expect(judge({ entropy: 'short' })).toMatchObject({ verdict: 'breaks', messageId: 'shortSuffix' });
  });

  it('reports a timestamp in a deduplication key', () => {
    expect(judge({ ofRepetition: true, entropy: 'short' })).toMatchObject({ verdict: 'breaks', messageId: 'repetition' });
  });

  it('accepts enough randomness', () => {
    expect(judge({ entropy: 'enough' }).verdict).toBe('holds');
  });

  it('ignores clock readings that are not used as ids', () => {
    expect(rule.judgeSites(sites({ clocks: [clock({}), clock({ decides: 'order' })] }), {})).toEqual([]);
  });

  it('yields to no-wall-clock-lease on the same clock reading', () => {
    const [judgement] = rule.judgeSites(sites({ clocks: [clock({ decides: 'id' }), clock({ decides: 'lease', location: at(9) })] }), {});
    expect(judgement?.yieldsTo).toEqual({ rules: ['no-wall-clock-lease'], at: [at(9)] });
  });
});
