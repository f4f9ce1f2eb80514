// `node child.mjs PROGRAM [PATCH]`, in a release's folder: sends two requests or jobs, of which the first rejects, and reports each step.
/* global DOMException */
import { writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { load } from './parts.mjs';
import { programs } from './programs.mjs';

const PATIENCE_MS = 10_000;
const [program, patch] = process.argv.slice(2);
/** Synchronous, so that a crash loses no step. */
const report = (step) => writeSync(3, `${step}\n`);
const orNothing = (answer) => Promise.race([answer.catch(() => undefined), sleep(PATIENCE_MS)]);

let calls = 0;
async function work() {
  await sleep(10);
  if (calls++ > 0) return 'served';
  report('rejected');
  throw new DOMException('The operation was aborted due to timeout', 'TimeoutError');
}

if (patch !== undefined) await load(patch);
const send = await programs[program](work);
if ((await orNothing(send())) !== undefined) report('ends');
// A stray rejection may follow the answer.
await sleep(200);
if (/\bserved\b/.test((await orNothing(send())) ?? '') && calls > 1) report('servesNext');
report('staysUp');
process.exit(0);
