import { describe, expect, it } from 'vitest';
import { keptLonger, merged } from '../../lab/harness/merge.ts';
import type { LabResult, Measurement } from '../../lab/harness/result.ts';
import { showsOf } from '../../lab/measure/shows.ts';

const FACT = 'deadlines.call.byDefault';
const after = (ms: number, outcome: 'pending' | 'rejected' = 'pending', version = '2.0.0'): Measurement => {
  const found = { package: `x@${version}`, kind: 'default', measured: { silent: { outcome, ms } }, shows: { ends: false } } as const;
  return { ...found, shows: showsOf(found) } as Measurement;
};
const other: Measurement = { package: 'x@2.0.0', kind: 'idempotency', shows: { automatic: false }, measured: { attempts: 1, headers: [] } };
const result = (...found: Measurement[]): LabResult => ({ library: 'x', date: '2026-01-01', node: 'v20.19.0', facts: { [FACT]: found } });

describe('a long run', () => {
  it('replaces the default of the versions that it measured, and nothing else', () => {
    const before = result(after(3000), after(3000, 'pending', '1.0.0'));
    expect(merged({ ...before, facts: { ...before.facts, idempotency: [other] } }, result(after(60_000, 'rejected'))).facts).toEqual({
      [FACT]: [after(60_000, 'rejected'), after(3000, 'pending', '1.0.0')],
      idempotency: [other],
    });
  });
});

describe('a run of three seconds', () => {
  it('keeps an earlier measurement that waited longer', () => {
    expect(keptLonger(result(after(200_000)), result(after(3000))).facts).toEqual({ [FACT]: [after(200_000)] });
    expect(keptLonger(result(after(60_000, 'rejected')), result(after(3000))).facts).toEqual({ [FACT]: [after(60_000, 'rejected')] });
  });

  it('records the Node version of a measurement kept from an earlier run', () => {
    const { node, facts } = keptLonger(result(after(200_000)), { ...result(after(3000)), node: 'v24.16.0' });
    expect([node, facts[FACT]?.[0]?.node]).toEqual(['v24.16.0', 'v20.19.0']);
  });

  it('replaces the earlier measurement if the call ended or the package version changed', () => {
    expect(keptLonger(result(after(200_000)), result(after(2000, 'rejected'))).facts).toEqual({ [FACT]: [after(2000, 'rejected')] });
    expect(keptLonger(result(after(200_000)), result(after(3000, 'pending', '2.1.0'))).facts).toEqual({
      [FACT]: [after(3000, 'pending', '2.1.0')],
    });
  });
});
