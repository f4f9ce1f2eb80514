// `npm run lab -- disconnects`: stops the server of an idle client, and records whether the client's process ends.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { start } from '../daemons/start.ts';
import { folderOf, installInto } from '../harness/install.ts';

const LIMIT_MS = 60_000;
const LISTENERS = ['none', 'throwing', 'client', 'process'] as const;
const TRIALS = [
  { library: 'ioredis', name: 'ioredis', version: '5.11.1', creator: 'Redis' },
  { library: 'pg', name: 'pg', version: '8.23.1', creator: 'Client' },
  { library: 'pg', name: 'pg', version: '8.23.1', creator: 'Pool' },
  { library: 'redis-3', name: 'redis', version: '3.1.2', creator: 'createClient' },
  { library: 'redis-4', name: 'redis', version: '4.7.1', creator: 'createClient' },
  { library: 'redis-5', name: 'redis', version: '5.9.0', creator: 'createClient' },
  { library: 'redis-5', name: 'redis', version: '6.4.0', creator: 'createClient' },
] as const;

type Trial = (typeof TRIALS)[number];

/** `endsWith` has the listeners with which the process ended. */
export type Disconnect = Trial & { readonly endsWith: readonly string[] };

export async function main(): Promise<number> {
  const outcomes: Disconnect[] = [];
  for (const trial of TRIALS) {
    const endsWith = await measure(trial);
    console.log(`${trial.name} ${trial.version} ${trial.creator} ends with these listeners: ${endsWith.join(', ')}`);
    outcomes.push({ ...trial, endsWith });
  }
  const folder = new URL('results/', import.meta.url);
  mkdirSync(folder, { recursive: true });
  writeFileSync(new URL('clients.json', folder), `${JSON.stringify({ node: process.version, outcomes }, null, 2)}\n`);
  return 0;
}

async function measure({ name, version, creator }: Trial): Promise<readonly string[]> {
  const cwd = folderOf(`disconnects-${name}`, version);
  await installInto(cwd, { [name]: version });
  const server = await start(name === 'pg' ? 'postgres' : 'redis');
  const children = LISTENERS.map((listener) =>
    fork(new URL('child.mjs', import.meta.url), [name, creator, String(server.port), listener], {
      cwd,
      env: {},
      execArgv: [],
      stdio: 'ignore',
      timeout: LIMIT_MS,
    }),
  );
  const exits = Promise.all(children.map((child) => once(child, 'exit')));
  try {
    await Promise.all(children.map((child) => once(child, 'message', { signal: AbortSignal.timeout(LIMIT_MS) })));
    for (const child of children) child.send('stopping');
  } finally {
    server.stop();
  }
  await exits;
  if (children.some(({ exitCode }) => exitCode === null)) throw new Error(`${name} ${version} did not finish.`);
  return LISTENERS.filter((_, index) => children[index]?.exitCode !== 0);
}
