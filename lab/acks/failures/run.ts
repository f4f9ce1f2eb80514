/** Runs each trial of a failing handler in a process of its own. */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { folderOf, installInto } from '../../harness/install.ts';
import { writeFailureResult } from '../results.ts';
import { WORK_ERROR, type FailureOutcome, type FailureProof } from './proof.ts';

const CHILD = [path.resolve(import.meta.dirname, '../../../bench/run.mjs'), path.join(import.meta.dirname, 'child.ts')];
const LIMIT_MS = 120_000;

export async function proveFailures(name: string, proof: FailureProof): Promise<void> {
  const address = (await proof.start?.()) ?? '';
  for (const version of Object.keys(proof.versions)) {
    const folder = folderOf(`acks-${name}`, version);
    await installInto(folder, { [name]: version, ...proof.with });
    const outcomes: Record<string, FailureOutcome> = {};
    for (const trial of Object.keys(proof.trials)) outcomes[trial] = await runChild([name, trial, folder, address]);
    console.log(`${name}@${version}, failing work`);
    for (const [trial, outcome] of Object.entries(outcomes)) console.log(`  ${trial}: ${outcome}`);
    writeFailureResult(`${name}@${version}`, outcomes);
  }
}

function runChild(args: readonly string[]): Promise<FailureOutcome> {
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [...CHILD, ...args], { timeout: LIMIT_MS }, (error, stdout, stderr) => {
      // Node prints the fatal error under a caret, which tells it from one that a library logged.
      const fatal = /\^\n+Error: (.*)/.exec(stderr)?.[1];
      if (error === null) resolve(stdout.split('\n').at(-1) as FailureOutcome);
      else if (error.code === 1 && fatal === WORK_ERROR) resolve('unhandled');
      else reject(new Error(error.message));
    });
  });
}
