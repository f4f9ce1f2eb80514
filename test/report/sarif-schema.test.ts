import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { rulePage } from '../../src/cli/rule-page.ts';
import { toSarif } from '../../src/report/index.ts';
import { demo } from '../support/dist-cli.ts';
import { fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { sarifViolations } from '../support/sarif-schema.ts';
import { scratch } from '../support/scratch.ts';
import { checkReport } from './check-report-literal.ts';
import { fullAnalysis } from './full-literals.ts';

describe('the SARIF 2.1.0 schema', () => {
  it('rejects a run without a tool', () => {
    expect(sarifViolations({ version: '2.1.0', runs: [{}] })).not.toEqual([]);
  });

  it('accepts an empty report, and one with hostile names', () => {
    expect(sarifViolations(JSON.parse(toSarif(checkReport(), rulePage)))).toEqual([]);
    expect(sarifViolations(JSON.parse(toSarif(checkReport(fullAnalysis), rulePage)))).toEqual([]);
  });

  it.for(
    [[], ['--sarif-omit-suppressed'], ['--sarif-category', 'api'], ['--sarif-category', ''], ['--sarif-git-root']].map((flags) => ({
      flags,
    })),
  )('accepts the output with the flags $flags', async ({ flags }) => {
    const cwd = path.join(scratch({ '.git/': '', 'api/fallacies.config.json': '{ "root": true }' }), 'api');
    const { stdout } = await runCli(['check', '--format', 'sarif', ...flags], { cwd, analysis: fullAnalysis });
    expect(sarifViolations(JSON.parse(stdout))).toEqual([]);
  });

  it("accepts the demo's findings", async () => {
    const { stdout } = await fallacies(demo, 'check', '--format', 'sarif');
    expect(sarifViolations(JSON.parse(stdout))).toEqual([]);
  });
});
