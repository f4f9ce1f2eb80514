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
