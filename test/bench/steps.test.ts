import { describe, expect, it } from 'vitest';
import { countSteps } from '../../bench/steps/count.ts';
import { describeFailure, isWithinTolerance, readRecord } from '../../bench/steps/record.ts';
import { rules } from '../../rules/registry.ts';

describe('the generated service', async () => {
  const { count, analysis } = await countSteps();

  it('takes the recorded number of query steps, to within a tenth', () => {
    const recorded = readRecord();
    expect(isWithinTolerance(recorded, count), describeFailure(recorded, count)).toBe(true);
  });

  it('has a verdict of every rule, and hotspots', () => {
    expect(new Set(analysis.judgements.map(({ rule }) => rule))).toEqual(new Set(rules.map(({ id }) => id)));
    expect(analysis.hotspots?.length).toBeGreaterThan(0);
    expect(count.bySearch.hotspots).toBeGreaterThan(0);
  });
});

describe('a record of 1000 steps', () => {
  const recorded = { total: 1000, bySearch: { clocks: 300, locks: 500, retries: 200 } };

  it.each([
    [900, false],
    [901, true],
    [1099, true],
    [1100, false],
  ])('accepts %i steps: %s', (total, accepted) => {
    expect(isWithinTolerance(recorded, { ...recorded, total })).toBe(accepted);
  });

  it('names what changed, largest first, and the command that records it', () => {
    const counted = { total: 1250, bySearch: { clocks: 290, locks: 500, races: 60, retries: 400 } };
    expect(describeFailure(recorded, counted).split('\n')).toEqual([
      'Query steps: 1000 recorded, 1250 counted (+25.0%).',
      '  retries: 200 -> 400',
      '  races: 0 -> 60',
      '  clocks: 300 -> 290',
      expect.stringContaining('`npm run bench -- steps --update`'),
    ]);
  });
});
