import { expect, it } from 'vitest';
import { coverageOf, reportCoverage } from '../../../bench/accuracy/hotspots.ts';
import { readOptions } from '../../../bench/accuracy/options.ts';
import { analyse } from '../../../src/api/index.ts';
import { scratch } from '../../support/scratch.ts';
import { label, labelSet } from './made-up.ts';

it('counts a bug that only a hotspot points at apart from the findings', async () => {
  const root = scratch({
    'package.json': '{ "dependencies": { "express": "4", "@acme/ledger": "1" } }',
    'src/api.ts': 'export const load = (url) => fetch(url);\n',
    'src/ledger.ts': [
      "import { LedgerClient } from '@acme/ledger';",
      'const ledger = new LedgerClient({ url: process.env.LEDGER_URL, apiKey: process.env.LEDGER_KEY });',
      'export async function balance(id) { return await ledger.balance(id); }\n',
    ].join('\n'),
  });
  const labels = labelSet([label({ line: 1 }), label({ path: 'src/ledger.ts', line: 2 })]);
  const coverage = coverageOf(labels, await analyse({ root, hotspots: true }), readOptions(['--corpus', root]));
  const rows = reportCoverage([coverage]);
  expect(rows).toContain('| timeouts | 1/2 (50.0%) | 2/2 (100.0%) | 2/2 (100.0%) | 25000.0 | - |');
  expect(rows).toContain('| require-timeout | 1/2 (50.0%) | 2/2 (100.0%) | 2/2 (100.0%) | 25000.0 | - |');
  expect(rows).toContain('| require-fencing | - | - | - | 0.0 | - |');
});

it.each([
  ['500', ['require-backoff', 'require-jitter', 'require-retry-limit']],
  ['500 * Math.random()', ['require-backoff', 'require-retry-limit']],
  ['500 * 2 ** attempt++', ['require-jitter', 'require-retry-limit']],
])('credits a pause of %s with the rules that it asks about, and counts it once', async (delay, credited) => {
  const root = scratch({
    'package.json': '{ "dependencies": { "express": "4" } }',
    'src/api.ts': `let attempt = 0; export function watch(feed) { feed.on('error', () => { setTimeout(() => feed.open(), ${delay}); }); }\n`,
  });
  const rules = ['require-backoff', 'require-jitter', 'require-retry-limit', 'require-idempotency-key'];
  const labels = labelSet(rules.map((rule) => label({ line: 1, rule })));
  const { byRule, hotspots } = coverageOf(labels, await analyse({ root, hotspots: true }), readOptions(['--corpus', root]));
  expect(byRule.filter(({ outcome }) => outcome === 'found').map((scored) => scored.label.rule)).toEqual(credited);
  expect(hotspots).toHaveLength(1);
});
