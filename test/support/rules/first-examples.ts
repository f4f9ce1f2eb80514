import { expect, it } from 'vitest';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../scratch.ts';

type Answer = 'finding' | 'hotspot' | 'nothing';

export function check(rule: string, source: string, others: Record<string, string> = {}) {
  return analyse({ root: scratch({ 'a.ts': source, ...others }), rules: [rule], hotspots: true });
}

export function answers(rule: string, cases: readonly (readonly [Answer, string])[], wrap = (code: string) => code): void {
  it.each(cases)('gives %s for %s', async (expected, code) => {
    const { findings, hotspots = [] } = await check(rule, wrap(code));
    expect(findings.length > 0 ? 'finding' : hotspots.length > 0 ? 'hotspot' : 'nothing').toBe(expected);
  });
}

export const inFunction = (body: string): string => `export async function run(id, key) { ${body} }`;
