// `npm run lab -- rejections [framework…]`: measures what a handler's rejection does, and writes lab/rejections/results.
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { start } from '../daemons/start.ts';
import { folderOf, installInto } from '../harness/install.ts';
import { skippedForNode } from '../harness/node-version.ts';
import { writeRejectionResult, type Outcome, type RejectionResult } from './results.ts';
import { folderNameOf, nameOf, trials, type Trial } from './trials.ts';

const CHILD = path.join(import.meta.dirname, 'child.mjs');
/** Long enough for a Next.js build. */
const LIMIT_MS = 600_000;

export async function main(names: readonly string[]): Promise<number> {
  const frameworks = [...new Set(trials.map(({ framework }) => framework))];
  const unknown = names.filter((name) => !frameworks.includes(name));
  if (unknown.length > 0) {
    console.error(`No such framework: ${unknown.join(', ')}. Choose from: ${frameworks.join(', ')}.`);
    return 2;
  }
  let exitCode = 0;
  for (const framework of names.length === 0 ? frameworks : names) {
    await measureFramework(framework).catch((error: unknown) => {
      console.error(`${framework} is not measured: ${String(error)}`);
      exitCode = 1;
    });
  }
  return exitCode;
}

async function measureFramework(framework: string): Promise<void> {
  let outcomes: RejectionResult['outcomes'] = {};
  for (const trial of trials.filter((one) => one.framework === framework)) {
    const skipped = skippedForNode(trial);
    if (skipped !== undefined) {
      console.log(`${framework} ${skipped}`);
      return;
    }
    outcomes = { ...outcomes, ...(await measureTrial(trial)) };
  }
  writeRejectionResult(framework, { node: process.version, outcomes });
}

async function measureTrial(trial: Trial): Promise<RejectionResult['outcomes']> {
  const server = trial.server === undefined ? undefined : await start(trial.server);
  try {
    const outcomes: Record<string, Record<string, Outcome>> = {};
    for (const release of trial.releases) {
      const folder = folderOf('rejections', folderNameOf(trial, release));
      await installInto(folder, release);
      const programs = [...trial.programs, ...(trial.withCallback ?? [])];
      const measured = programs.map((program) => [program, measure(folder, program, trial.patch, server?.port)] as const);
      outcomes[nameOf(release)] = Object.fromEntries(measured);
      console.log([nameOf(release), ...measured.map(([program, outcome]) => `${program}: ${describe(outcome)}`)].join('\n  '));
    }
    return outcomes;
  } finally {
    server?.stop();
  }
}

function measure(folder: string, program: string, patch: string | undefined, port: number | undefined): Outcome {
  const { output, stderr, error } = spawnSync(process.execPath, [CHILD, program, ...(patch === undefined ? [] : [patch])], {
    cwd: folder,
    // Only these, so that no key, proxy or NODE_OPTIONS of this machine changes what a framework does.
    env: { PATH: process.env.PATH, NODE_ENV: 'production', LAB_PORT: port?.toString() },
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    encoding: 'utf8',
    timeout: LIMIT_MS,
    killSignal: 'SIGKILL',
  });
  if (error !== undefined) throw error;
  const steps = (output[3] ?? '').split('\n');
  if (!steps.includes('rejected')) throw new Error(`${program} did not reach its handler in ${folder}:\n${stderr}`);
  return { staysUp: steps.includes('staysUp'), ends: steps.includes('ends'), servesNext: steps.includes('servesNext') };
}

function describe({ staysUp, ends, servesNext }: Outcome): string {
  return [
    staysUp ? 'stays up' : 'EXITS',
    ends ? 'ends the first' : 'NEVER ENDS THE FIRST',
    servesNext ? 'serves the next' : 'SERVES NO MORE',
  ].join(', ');
}
