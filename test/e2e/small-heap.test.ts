import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { runDist } from '../support/dist-cli.ts';
import { scratch } from '../support/scratch.ts';

const CALL = "await fetch('https://rates.acme.dev');";
const SMALL = { NODE_OPTIONS: '--max-old-space-size=150' };

function repository(rows: number): string {
  return scratch({ '.git/': '', 'main.ts': CALL, 'rows.ts': `${CALL}\nexport const rows = [${'row, row, row,\n'.repeat(rows)}];` });
}

function check(cwd: string, env = {}) {
  const { code, stdout } = runDist(['check', '--json', '--strict-input'], { cwd, env });
  const { findings, warnings } = JSON.parse(stdout) as CheckReport;
  return { code, paths: findings.map(({ location }) => location.path), warnings };
}

it('leaves out a file that the heap cannot hold, and judges it in the next run with a larger heap', () => {
  const cwd = repository(200_000);
  const warning = { path: 'rows.ts', message: expect.stringMatching(/^left out: .*heap of 150 MiB.*--max-old-space-size/) as string };
  expect(check(cwd, SMALL)).toEqual({ code: 2, paths: ['main.ts'], warnings: [warning] });
  expect(check(cwd)).toEqual({ code: 1, paths: ['main.ts', 'rows.ts'], warnings: [] });
});

it('makes such a file a blind spot of the review', () => {
  const { stdout } = runDist(['review', '--json', '--no-cache'], { cwd: repository(200_000), env: SMALL });
  expect(JSON.stringify((JSON.parse(stdout) as Review).blindSpots)).toContain('rows.ts');
});

it('judges a long file that fits', () => {
  expect(check(repository(30_000), SMALL)).toEqual({ code: 1, paths: ['main.ts', 'rows.ts'], warnings: [] });
});

function manyJobs(): string {
  const job = Array.from({ length: 60 }, (_, index) => `export async function job${index}() { ${CALL} }\n`).join('');
  const files = Object.fromEntries(Array.from({ length: 1000 }, (_, index) => [`job${index}.ts`, job]));
  return scratch({ '.git/': '', ...files });
}

it('names the cause and the cure when the whole repository does not fit', () => {
  const { code, stderr } = runDist(['review'], { cwd: manyJobs(), env: SMALL });
  expect([code, stderr]).toEqual([2, expect.stringMatching(/^fallacies: .*heap of 150 MiB.*--max-old-space-size=300.*`ignore`/)]);
});

it('uses the whole heap when the collector falls behind, as it does on a busy machine', () => {
  const nodeFlags = ['--max-old-space-size=250', '--no-concurrent-marking'];
  const { code, stderr } = runDist(['review', '--no-cache'], { cwd: manyJobs(), nodeFlags });
  expect([code, stderr]).toEqual([2, expect.stringContaining('heap of 250 MiB')]);
});
