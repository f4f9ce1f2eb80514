/** Runs jobs in a child process that has only their packages. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Job } from './child.ts';
import { UPGRADED, type Form } from './form.ts';
import type { Observed } from './judge.ts';
import { dependencyOf, installedAt, type PackageName } from './packages.ts';

const RUNNER = path.resolve(import.meta.dirname, '../../bench/run.mjs');
const CHILD_LIMIT_MS = 400_000;
const LOG_TAIL = 600;

/** No proxy or credential of this machine reaches a client, and none asks a metadata service. */
const ENVIRONMENT = {
  NODE_ENV: 'production',
  AWS_EC2_METADATA_DISABLED: 'true',
  AWS_DEFAULTS_MODE: 'legacy',
  METADATA_SERVER_DETECTION: 'none',
  UPSTASH_DISABLE_TELEMETRY: '1',
  DO_NOT_TRACK: '1',
};

/** Returns what each job showed, or why the child failed. `onStarted` is called once the child only waits, or has ended. */
export async function observe(
  { packages, upgradesTo = [] }: Pick<Form, 'packages' | 'upgradesTo'>,
  jobs: readonly Job[],
  onStarted: () => void,
): Promise<readonly Observed[] | string> {
  const folder = mkdtempSync(path.join(tmpdir(), 'lab-timeouts-'));
  try {
    linkInto(folder, packages);
    linkInto(path.join(folder, UPGRADED), upgradesTo);
    writeFileSync(path.join(folder, 'jobs.json'), JSON.stringify(jobs));
    const child = fork(RUNNER, [path.join(import.meta.dirname, 'child.ts'), folder], {
      env: { ...ENVIRONMENT, HOME: folder },
      execArgv: ['--expose-gc'],
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      timeout: CHILD_LIMIT_MS,
      killSignal: 'SIGKILL',
    });
    let log = '';
    child.stderr?.on('data', (chunk: Buffer) => (log = (log + chunk.toString()).slice(-LOG_TAIL)));
    await once(child.once('message', onStarted), 'close');
    if (child.exitCode !== 0) return `its process ended with ${String(child.exitCode ?? child.signalCode)}: ${log}`;
    return JSON.parse(readFileSync(path.join(folder, 'observed.json'), 'utf8')) as readonly Observed[];
  } finally {
    onStarted();
    rmSync(folder, { recursive: true, force: true });
  }
}

function linkInto(folder: string, packages: readonly PackageName[]): void {
  for (const name of packages) {
    const link = path.join(folder, 'node_modules', dependencyOf(name)[0]);
    mkdirSync(path.dirname(link), { recursive: true });
    symlinkSync(installedAt(name), link);
  }
}
