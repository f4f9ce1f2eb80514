import path from 'node:path';
import { analyse } from '../../src/engine/analyse.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { GIT_ENV } from './git-repository.ts';
import { runCli, type CliResult } from './run-cli.ts';

/** Projects that `answer` has run in. Their tests review the same code again and again, so they share the product's cache. */
const answered = new Set<string>();

/** For a copy of code that other tests review too. */
export function sharingReviews(root: string): string {
  answered.add(root);
  return root;
}

function envFor(cwd: string, command: string | undefined): Record<string, string | undefined> {
  if (command === 'answer') answered.add(cwd);
  return answered.has(cwd) && (command === 'answer' || command === 'review') ? SHARING_ENV : GIT_ENV;
}

/** run-folder.ts makes the directory anew for each run. Unbuilt sources share results only within a process. */
export const SHARING_ENV = { ...GIT_ENV, FALLACIES_CACHE_LOCATION: path.join(process.env.XDG_CACHE_HOME, `worker-${process.pid}`) };

/** Runs a command line in this process, with the real engine. */
export function fallacies(cwd: string, ...argv: readonly string[]): Promise<CliResult> {
  return runCli(argv, { cwd, analyse, env: envFor(cwd, argv[0]) });
}

/** The JSON report of `check`. */
export async function checkJson(cwd: string, ...argv: readonly string[]): Promise<CheckReport> {
  const { stdout, stderr } = await fallacies(cwd, 'check', '--format', 'json', ...argv);
  if (stdout === '') throw new Error(stderr);
  return JSON.parse(stdout) as CheckReport;
}

/** `path:line` of each finding that `check` reports and no comment suppresses. */
export async function reported(cwd: string, ...argv: readonly string[]): Promise<readonly string[]> {
  const { findings } = await checkJson(cwd, ...argv);
  return findings.filter(({ suppression }) => !suppression).map(({ location }) => `${location.path}:${location.start.line}`);
}

/** Records entries through `answer --stdin`. */
export function answerBatch(cwd: string, entries: unknown, ...argv: readonly string[]): Promise<CliResult> {
  return runCli(['answer', '--stdin', ...argv], { cwd, analyse, env: envFor(cwd, 'answer'), stdin: JSON.stringify(entries) });
}
