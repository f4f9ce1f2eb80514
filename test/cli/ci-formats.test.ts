import path from 'node:path';
import type { Log, Run } from 'sarif';
import { describe, expect, it } from 'vitest';
import { fullAnalysis } from '../report/full-literals.ts';
import { analysis, at, finding } from '../support/analysis-literals.ts';
import { fetching, SUPPRESSED } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { ACTING } from '../support/hostile.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

/** A service that is its own root, below the git root, with one open finding and one suppressed. */
function service(source = fetching('a')): string {
  const files = { 'api/fallacies.config.json': '{ "root": true }', 'api/a.ts': source, 'api/b.ts': SUPPRESSED };
  return path.join(scratch({ '.git/': '', ...files }), 'api');
}

describe('--format github', () => {
  it('annotates each open finding at its path from the git root', async () => {
    const { code, stdout } = await fallacies(service(), 'check', '--format', 'github');
    expect(code).toBe(1);
    expect(stdout.match(/^::.*?::/gm)).toEqual([
      '::error file=api/a.ts,line=2,endLine=2,col=9,endColumn=39,title=fallacies/require-timeout (high)::',
    ]);
  });

  it('gives no columns for several lines', async () => {
    const { stdout } = await fallacies(service(fetching('a').replace('fetch(', 'fetch(\n')), 'check', '--format', 'github');
    expect(stdout).toContain('line=2,endLine=3,title=');
  });

  it('puts the worst first, and lets no text start a command or a property', async () => {
    const findings = [
      finding('require-jitter', at('a,b:c.ts', 1), { severity: 'low', message: '100%0A\n::error::x' }),
      finding('require-timeout', at('b.ts', 1), { severity: 'medium' }),
    ];
    const { stdout } = await runCli(['check', '--format', 'github'], { analysis: analysis({ findings }) });
    expect(stdout.match(/^::[^,]*/gm)).toEqual(['::error file=b.ts', '::notice file=a%2Cb%3Ac.ts']);
    expect(stdout).toContain(String.raw`100%250A\n::error::x`);
  });
});

describe('--format gitlab', () => {
  it('is a Code Quality report of the open findings', async () => {
    const root = service();
    const [found] = (await checkJson(root)).findings;
    expect(JSON.parse((await fallacies(root, 'check', '--format', 'gitlab')).stdout)).toEqual([
      {
        check_name: 'fallacies/require-timeout',
        description: found?.message,
        severity: 'major',
        fingerprint: `api/${found?.fingerprint ?? ''}`,
        location: { path: 'api/a.ts', lines: { begin: 2, end: 2 } },
      },
    ]);
  });

  it('is an empty array without findings', async () => {
    expect(await fallacies(service('export {};'), 'check', '--format', 'gitlab')).toMatchObject({ code: 0, stdout: '[]\n' });
  });
});

it.each(['github', 'gitlab'])('--format %s prints no control character of the checked code', async (format) => {
  const { code, stdout } = await runCli(['check', '--format', format], { analysis: fullAnalysis });
  expect(code).toBe(1);
  expect(stdout).not.toMatch(ACTING);
});

describe('the SARIF flags', () => {
  async function sarif(...flags: readonly string[]): Promise<Run | undefined> {
    const { stdout } = await runCli(['check', '--format', 'sarif', ...flags], { cwd: service(), analysis: fullAnalysis });
    return (JSON.parse(stdout) as Log).runs[0];
  }

  it('leave out suppressed findings', async () => {
    expect((await sarif())?.results).toHaveLength(5);
    expect((await sarif('--sarif-omit-suppressed'))?.results?.map((result) => 'suppressions' in result)).toEqual([false, false, false]);
  });

  it('set the category, or leave it to the upload', async () => {
    expect((await sarif())?.automationDetails).toEqual({ id: 'fallacies/check/server/' });
    expect((await sarif('--sarif-category', 'api'))?.automationDetails).toEqual({ id: 'api/' });
    expect(await sarif('--sarif-category', '')).not.toHaveProperty('automationDetails');
  });

  it('make every path relative to the git root', async () => {
    expect(JSON.stringify(await sarif('--sarif-git-root'))).toBe(JSON.stringify(await sarif()).replaceAll('"uri":"', '"uri":"api/'));
  });

  it('are refused with another format', async () => {
    const { code, stderr } = await runCli(['check', '--sarif-git-root']);
    expect([code, stderr]).toEqual([2, expect.stringContaining('need --format sarif')]);
  });
});
