import { describe, expect, it } from 'vitest';
import { oneForEachCause } from '../../../../rules/shared/core/one-cause.ts';
import type { Judgement } from '../../../../rules/shared/core/finding.ts';
import { at } from '../../../support/facts.ts';

const broken = (rule: string, line: number, more: Partial<Judgement> = {}): Judgement => ({
  rule,
  verdict: 'breaks',
  location: at(line),
  related: [],
  message: `${rule} speaks.`,
  ...more,
});

describe('one cause, one finding', () => {
  const option = broken('no-ineffective-timeout', 4);
  const call = broken('require-timeout', 3, { yieldsTo: { rules: ['no-ineffective-timeout'], at: [at(4)] } });

  it('turns a yielding finding into a related note on the other finding', () => {
    expect(oneForEachCause([call, option])).toEqual([
      { ...option, related: [{ location: at(3), message: 'require-timeout: require-timeout speaks.' }] },
    ]);
  });

  it('keeps a yielding finding when the other rule reports nothing', () => {
    expect(oneForEachCause([call])).toEqual([call]);
  });

  it('keeps a yielding finding when the other rule reports a different location', () => {
    expect(oneForEachCause([call, broken('no-ineffective-timeout', 9)])).toHaveLength(2);
  });

  it('merges duplicate findings and keeps the related notes of each', () => {
    const first = broken('no-ineffective-timeout', 4, { related: [{ location: at(7), message: 'used here' }] });
    const second = { ...first, related: [...first.related, { location: at(9), message: 'used here' }] };
    expect(oneForEachCause([first, second])).toEqual([second]);
  });

  it('keeps two findings with different messages at one location', () => {
    expect(oneForEachCause([broken('a', 4, { messageId: 'none' }), broken('a', 4, { messageId: 'tooLong' })])).toHaveLength(2);
  });

  it('never yields to a low finding', () => {
    const low = { ...option, severity: 'low' } as const;
    expect(oneForEachCause([call, low])).toEqual([call, low]);
  });

  it('merges two low findings, since neither fails a run', () => {
    expect(oneForEachCause([call, option].map((one) => ({ ...one, severity: 'low' })))).toHaveLength(1);
  });

  it('yields to a later rule if the first is low', () => {
    const nest = broken('a', 1, { yieldsTo: { rules: ['b', 'c'], at: [at(1)] } });
    const shown = oneForEachCause([nest, broken('b', 1, { severity: 'low' }), broken('c', 1, { severity: 'medium' })]);
    expect(shown.map(({ rule, related }) => [rule, related.length])).toEqual([
      ['b', 0],
      ['c', 1],
    ]);
  });

  it('reports shared code as low only if it is low for every call', () => {
    const high = { ...option, severity: 'high' } as const;
    expect(oneForEachCause([{ ...option, severity: 'low' }, high])).toEqual([high]);
  });

  it('omits a judgement that holds', () => {
    expect(oneForEachCause([{ rule: 'require-timeout', verdict: 'holds', location: at(1), related: [] }])).toEqual([]);
  });

  it('keeps one of two findings that yield to each other', () => {
    const a = broken('a', 1, { yieldsTo: { rules: ['b'], at: [at(2)] } });
    const b = broken('b', 2, { yieldsTo: { rules: ['a'], at: [at(1)] } });
    expect(oneForEachCause([a, b]).map(({ rule }) => rule)).toEqual(['b']);
  });
});
