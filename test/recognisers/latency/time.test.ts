import { describe, expect, it } from 'vitest';
import {
  inParallel,
  oncePerItem,
  slowerOf,
  noTime,
  inSequence,
  allAttemptsTime,
  unboundedTime,
  unknownTime,
  totalRetryDelay,
  cappedAt,
  type Time,
} from '../../../src/recognisers/latency/time.ts';
import { at } from '../../support/facts.ts';

const seconds = (n: number): Time => ({ ms: n * 1000, end: 'known', requests: 1, formula: `${String(n)} s` });
const retry = { location: at(1), what: 'this loop' };

describe('durations', () => {
  it('are added by inSequence, while slowerOf takes the longer one', () => {
    expect(inSequence(seconds(2), seconds(3))).toMatchObject({ ms: 5000, formula: '2 s + 3 s' });
    expect(slowerOf(seconds(2), seconds(3))).toMatchObject({ ms: 3000, formula: '3 s' });
    expect(inSequence(noTime, seconds(3))).toEqual(seconds(3));
  });

  it('that are equal are grouped as a product in the formula', () => {
    expect([1, 2, 3].reduce((sum) => inSequence(sum, seconds(5)), seconds(2))).toMatchObject({ ms: 17_000, formula: '2 s + 3 × 5 s' });
    expect(inSequence(inSequence(seconds(5), unknownTime('?')), seconds(5)).formula).toBe('2 × 5 s + ?');
    expect(inSequence(inSequence(seconds(15), seconds(5)), seconds(5)).formula).toBe('15 s + 2 × 5 s');
  });

  it('keep count of their requests when combined', () => {
    expect(inSequence(seconds(2), seconds(3)).requests).toBe(2);
    expect(slowerOf(seconds(2), inSequence(seconds(1), seconds(1))).requests).toBe(2);
    expect(inParallel(seconds(2), seconds(3))).toMatchObject({ ms: 3000, requests: 2 });
    expect(
      allAttemptsTime(inSequence(seconds(1), seconds(2)), { ...retry, attempts: 3, delays: { growth: 'same', first: 0 } }).requests,
    ).toBe(6);
    expect(oncePerItem(seconds(1))).toMatchObject({ requests: 1 });
    expect(inSequence(unknownTime('?'), seconds(1))).toMatchObject({ requests: 1, formula: '1 s + ?' });
    expect(inSequence(inSequence(seconds(1), unknownTime('?')), unknownTime('?')).formula).toBe('1 s + ?');
  });

  it('are capped by an enclosing deadline, and otherwise unbounded if one step is', () => {
    expect(cappedAt(seconds(9), 5000)).toMatchObject({ ms: 5000, end: 'known', formula: '5 s' });
    expect(cappedAt(seconds(2), 5000)).toMatchObject({ ms: 2000, formula: '2 s' });
    expect(cappedAt(unboundedTime('no deadline'), 5000)).toMatchObject({ ms: 5000, end: 'known' });
    expect(inSequence(seconds(2), unboundedTime('no deadline'))).toMatchObject({ end: 'unbounded', because: 'no deadline' });
    expect(inSequence(unknownTime('?'), unboundedTime('no deadline')).end).toBe('unbounded');
  });

  it('are multiplied by attempts, with the delays between them', () => {
    expect(allAttemptsTime(seconds(5), { ...retry, attempts: 3, delays: { growth: 'exponential', first: 200, factor: 2 } })).toMatchObject({
      ms: 15_600,
      end: 'known',
      formula: '3 × 5 s + 600 ms',
    });
    expect(
      allAttemptsTime(inSequence(seconds(1), seconds(2)), { ...retry, attempts: 2, delays: { growth: 'same', first: 0 } }).formula,
    ).toBe('2 × (1 s + 2 s)');
    expect(allAttemptsTime(seconds(5), { ...retry, attempts: undefined, delays: { growth: 'same', first: 0 } })).toMatchObject({
      end: 'unknown',
    });
    expect(allAttemptsTime(seconds(5), { ...retry, attempts: 3, delays: { growth: 'other' } })).toMatchObject({
      ms: 15_000,
      end: 'unknown',
      formula: '3 × 5 s + delays',
    });
  });

  it('per item of a collection give an unknown total with the formula n × duration', () => {
    expect(oncePerItem(seconds(2))).toMatchObject({ end: 'unknown', formula: 'n × 2 s' });
    expect(oncePerItem(noTime)).toEqual(noTime);
  });
});

describe('the total delay between four attempts', () => {
  it.each([
    ['is 1500 ms for a constant 500 ms', { growth: 'same', first: 500 }, 1500],
    ['is 600 ms for linear growth from 100 ms', { growth: 'linear', first: 100 }, 600],
    ['is 700 ms for doubling from 100 ms', { growth: 'exponential', first: 100 }, 700],
    ['is 1300 ms for tripling from 100 ms', { growth: 'exponential', first: 100, factor: 3 }, 1300],
    ['is 400 ms for doubling from 100 ms with a cap of 150 ms', { growth: 'exponential', first: 100, cap: 150 }, 400],
    ['is three times the cap if the first delay is unknown', { growth: 'exponential', cap: 1000 }, 3000],
    ['is undefined without a first delay or a cap', { growth: 'exponential' }, undefined],
  ] as const)('%s', (_name, delays, sum) => {
    expect(totalRetryDelay(4, delays)).toBe(sum);
  });
});
