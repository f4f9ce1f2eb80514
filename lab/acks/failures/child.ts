// Runs one trial and prints its outcome. Nothing listens for unhandled rejections, so one ends this process as it would a service.
import { failureProofs } from './index.ts';
import { WORK_ERROR } from './proof.ts';

const [name = '', trial = '', folder = '', address = ''] = process.argv.slice(2);
const run = failureProofs[name]?.trials[trial];
if (run === undefined) throw new Error(`no such trial: ${name}, ${trial}`);

let attempts = 0;
const work = (): Promise<never> => {
  attempts += 1;
  return Promise.reject(new Error(WORK_ERROR));
};
const outcome = await run({ folder, address, queue: `trial_${process.pid}`, work, attempts: () => attempts });
process.stdout.write(`\n${outcome}`, () => process.exit(0));
