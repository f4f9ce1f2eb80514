/** Runs before each test file, and records its CPU time for scripts/test.mjs. */
import { readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

const TICKS_PER_SECOND = 100;

/** The time of the child processes that have ended, which only Linux tells. */
function childSeconds(): number {
  if (process.platform !== 'linux') return 0;
  const afterName = readFileSync('/proc/self/stat', 'utf8').replace(/^.*\) /, '');
  const [user = 0, system = 0] = afterName.split(' ').slice(13, 15).map(Number);
  return (user + system) / TICKS_PER_SECOND;
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + childSeconds();
}

const started = cpuSeconds();
// eslint-disable-next-line no-empty-pattern -- vitest requires a pattern here.
afterAll(({}, file) => {
  Object.assign(file.meta, { cpuSeconds: cpuSeconds() - started });
});
