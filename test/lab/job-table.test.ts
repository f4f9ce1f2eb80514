import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { EXAMPLES, PINNED } from '../../lab/hazards/examples.ts';
import { sourcesOf } from '../../lab/hazards/cures/results.ts';
import { rules } from '../../rules/registry.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { inDirectory } from '../support/run-case.ts';

const read = (file: string): string => readFileSync(path.join(EXAMPLES, 'job-table', file), 'utf8');

/** The rules with a finding or a hotspot when the manual's loop drives this worker. */
function rulesReporting(worker: string): Promise<readonly string[]> {
  const files = new Map([
    ['package.json', JSON.stringify({ name: 'jobs', scripts: { start: 'node src/main.ts' }, dependencies: PINNED })],
    ['src/main.ts', read('main.ts')],
    ['src/worker.ts', read(worker)],
    ...(worker === 'worker.ts' ? [] : sourcesOf('job-table', [])),
  ]);
  return inDirectory(files, async (root) => {
    const { findings, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: rules.map(({ id }) => id), hotspots: true });
    return [...findings, ...hotspots].map(({ rule }) => rule);
  });
}

it.each(['schema.sql', 'worker.ts', 'main.ts'])('shows %s in the manual', (file) => {
  expect(readFileSync(new URL('../../rules/require-fencing/job-tables.md', import.meta.url), 'utf8')).toContain(`\n${read(file)}\`\`\``);
});

it('has no finding and no hotspot in the worker of the manual', async () => {
  expect(await rulesReporting('worker.ts')).toEqual([]);
});

it.each([
  ['two-step-claim.ts', 'no-check-then-act'],
  ['no-lease.ts', 'require-lock-ttl'],
  ['finish-by-id.ts', 'require-fencing'],
  ['no-delay.ts', 'require-backoff'],
  ['no-key.ts', 'require-idempotency-key'],
])('shows the fault of %s under %s', async (file, rule) => {
  expect(await rulesReporting(file)).toContain(rule);
});
