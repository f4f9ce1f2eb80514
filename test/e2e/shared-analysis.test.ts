import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished, vi } from 'vitest';
import { cliFile } from '../support/dist-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILES = { '.git/': '', 'package.json': '{}', 'src/load.js': "export const load = () => fetch('https://billing.acme.dev/due');\n" };
const WAITING = 'which is running the same analysis';
const ANALYSING = 'loads the engine';

/** Node's own debug output would be cut off by the exit. */
const WATCH = `
import { writeSync } from 'node:fs';
import { registerHooks } from 'node:module';
registerHooks({
  load(url, context, next) {
    if (url.includes('/chunks/workspace-')) writeSync(2, '${ANALYSING}\\n');
    return next(url, context);
  },
});
`;

/** Blocks the event loop like a long analysis, just before a result is stored and for as long as the gate file exists. */
const PAUSE = `
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
const write = fs.writeFileSync;
fs.writeFileSync = (file, content, options) => {
  if (Buffer.isBuffer(content)) {
    fs.writeSync(2, 'paused');
    while (fs.existsSync(process.env.GATE)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  }
  write(file, content, options);
};
syncBuiltinESMExports();
`;

const until = (expectation: () => void) => vi.waitFor(expectation, { timeout: 100_000 });

function start(cwd: string, cache: string, command: string, env = {}) {
  const child = spawn(process.execPath, ['--import', `data:text/javascript,${encodeURIComponent(WATCH)}`, cliFile, ...command.split(' ')], {
    cwd,
    env: { ...process.env, FALLACIES_CACHE_LOCATION: cache, ...env },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const output = { stdout: '', stderr: '' };
  child.stdout.on('data', (chunk) => (output.stdout += String(chunk)));
  child.stderr.on('data', (chunk) => (output.stderr += String(chunk)));
  const done = once(child, 'close').then(() => ({
    code: child.exitCode,
    stdout: output.stdout,
    waited: output.stderr.includes(WAITING),
    analysed: output.stderr.includes(ANALYSING),
  }));
  return {
    child,
    done,
    says: (text: string) => until(() => expect(output.stderr.replace(/^(?!fallacies|paused).*\n/gm, '')).toContain(text)),
  };
}

async function pausedRun(command: string) {
  const [cwd, cache, tools] = [scratch(FILES), scratch(), scratch({ gate: '', 'pause.mjs': PAUSE })];
  const gate = path.join(tools, 'gate');
  const preload = pathToFileURL(path.join(tools, 'pause.mjs')).href;
  const holder = start(cwd, cache, command, { GATE: gate, NODE_OPTIONS: `--import ${preload}` });
  await holder.says('paused');
  const folder = path.join(cache, 'fallacies-results');
  const lock = path.join(folder, readdirSync(folder).find((name) => name.endsWith('.lock')) ?? '');
  return { cwd, cache, holder, lock, resume: () => rmSync(gate) };
}

it('commands wait for the analysis that they need, and others do not', async () => {
  const { cwd, cache, holder, lock, resume } = await pausedRun('review --output review.md');
  const waiters = ['review --format summary', 'answer --list'].map((command) => start(cwd, cache, command));
  for (const waiter of waiters) await waiter.says(WAITING);
  const renewed = statSync(lock).mtimeMs;
  await until(() => expect(statSync(lock).mtimeMs).toBeGreaterThan(renewed));

  for (const other of [
    start(cwd, cache, 'review --no-cache'),
    start(cwd, cache, 'review src'),
    start(scratch(FILES), cache, 'review --context server,test'),
  ]) {
    expect(await other.done).toMatchObject({ code: 0, waited: false });
  }
  writeFileSync(path.join(cwd, 'list.txt'), '');
  resume();
  for (const waiter of waiters) expect(await waiter.done).toMatchObject({ code: 0, analysed: false });
  expect(await holder.done).toMatchObject({ code: 0 });
  expect(existsSync(lock)).toBe(false);
});

it('one waiter takes over from a killed process', async () => {
  const command = 'check --fail-on never';
  const { cwd, cache, holder } = await pausedRun(command);
  const waiters = [start(cwd, cache, command), start(cwd, cache, command)];
  for (const waiter of waiters) await waiter.says(WAITING);
  holder.child.kill('SIGKILL');
  const results = await Promise.all(waiters.map(({ done }) => done));
  for (const { stdout } of results) expect(stdout).toContain('require-timeout');
  expect(results.map(({ analysed }) => analysed).sort()).toEqual([false, true]);
});

it('a lock that is not renewed is ignored, though its process exists', async () => {
  const { cwd, cache, holder, lock } = await pausedRun('review');
  holder.child.kill('SIGSTOP');
  utimesSync(lock, 1, 1);
  expect(await start(cwd, cache, 'review').done).toMatchObject({ code: 0, analysed: true });
});

it('an unusable cache neither fails nor delays a review', async () => {
  const run = start(scratch(FILES), 'package.json', 'review');
  expect(await run.done).toMatchObject({ code: 0, waited: false });
  await run.says('results are not cached: cannot write to');
});
