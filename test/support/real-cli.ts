import { analyse } from '../../src/engine/analyse.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { GIT_ENV } from './git-repository.ts';
import { runCli, type CliResult } from './run-cli.ts';

/** Runs a command line in this process, with the real engine. */
export function fallacies(cwd: string, ...argv: readonly string[]): Promise<CliResult> {
  return runCli(argv, { cwd, analyse, env: GIT_ENV });
}

/** The JSON report of `check`. */
export async function checkJson(cwd: string, ...argv: readonly string[]): Promise<CheckReport> {
  const { code, stdout, stderr } = await fallacies(cwd, 'check', '--format', 'json', ...argv);
  if (code === 2) throw new Error(stderr);
  return JSON.parse(stdout) as CheckReport;
}

/** `path:line` of each finding that `check` reports and no comment suppresses. */
export async function reported(cwd: string, ...argv: readonly string[]): Promise<readonly string[]> {
  const { findings } = await checkJson(cwd, ...argv);
  return findings.filter(({ suppression }) => !suppression).map(({ location }) => `${location.path}:${location.start.line}`);
}

/** Records entries through `answer --stdin`. */
export function answerBatch(cwd: string, entries: unknown, ...argv: readonly string[]): Promise<CliResult> {
  return runCli(['answer', '--stdin', ...argv], { cwd, analyse, env: GIT_ENV, stdin: JSON.stringify(entries) });
}
