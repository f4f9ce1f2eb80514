import { expect } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { scratch } from './scratch.ts';

/** The strongest thing that one rule reports about a source text. */
export async function reported(rule: string, source: string, otherFiles: Record<string, string> = {}) {
  const root = scratch({ 'src/index.ts': source, ...otherFiles });
  const { findings, hotspots = [], warnings } = await analyse({ root, contexts: ['server'], rules: [rule], hotspots: true });
  expect(warnings).toEqual([]);
  if (findings.length > 0) return 'finding';
  return hotspots.length > 0 ? 'hotspot' : 'nothing';
}
