// `npm run lab -- misses [server…]`: measures what each driver returns from a write that matches nothing.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { probedMembers } from '../../src/catalog/index.ts';
import type { DaemonKind, DaemonName } from '../daemons/daemon.ts';
import { mongod } from '../daemons/mongod.ts';
import { mysqld } from '../daemons/mysqld.ts';
import { missing, start } from '../daemons/start.ts';
import { folderOf, installInto } from '../harness/install.ts';
import { skippedForNode } from '../harness/node-version.ts';
import type { Driver, Server } from './driver.ts';
import { drivers } from './drivers.ts';
import { readMissResult, writeMissResult, type MissResult } from './results.ts';

interface Store {
  readonly daemon: DaemonName | DaemonKind;
  readonly url: (port: number) => string;
  /** Code for the server's first driver, which stores the order that every trial misses. */
  readonly seed: string;
}

const SQL_SEED = `await db.query('CREATE TABLE orders (id int PRIMARY KEY, status text, total int)');
  await db.query("INSERT INTO orders VALUES (1, 'refunded', 50)");`;

const STORES: Readonly<Record<Server, Store>> = {
  postgres: { daemon: 'postgres', url: (port) => `postgres://postgres@127.0.0.1:${port}/postgres`, seed: SQL_SEED },
  mysql: { daemon: mysqld, url: (port) => `mysql://root@127.0.0.1:${port}/test`, seed: SQL_SEED },
  mongodb: {
    daemon: mongod,
    url: (port) => `mongodb://127.0.0.1:${port}/test`,
    seed: "await orders.insertOne({ _id: 1, status: 'refunded' });",
  },
  redis: {
    daemon: 'redis',
    url: (port) => `redis://127.0.0.1:${port}`,
    seed: "await db.multi().set('key', 1).hset('hash', 1, 1).sadd('set', 1).exec();",
  },
};

export async function main(names: readonly string[], update: boolean): Promise<number> {
  const chosen = Object.entries(STORES).filter(([name]) => names.length === 0 || names.includes(name));
  const problems = [
    ...names
      .filter((name) => !Object.hasOwn(STORES, name))
      .map((name) => `No such server: ${name}. Choose from: ${Object.keys(STORES).join(', ')}.`),
    ...chosen.flatMap(([, { daemon }]) => missing(daemon) ?? []),
  ];
  if (problems.length > 0) {
    console.error(problems.join('\n'));
    return 2;
  }
  let exitCode = 0;
  for (const [server, store] of chosen) {
    for await (const [name, result] of measure(server, store)) {
      if (typeof result === 'string') {
        console.log(`${name}: ${result}`);
        continue;
      }
      const isSame = isDeepStrictEqual(result, readMissResult(name));
      console.log(`${name}: ${isSame ? 'as stored' : `differs from the stored result: ${JSON.stringify(result.gives)}`}`);
      if (update) writeMissResult(name, result);
      else if (!isSame) exitCode = 1;
    }
  }
  return exitCode;
}

/** Yields each driver's result, or why it was not run. */
async function* measure(server: string, { daemon, url, seed }: Store): AsyncGenerator<readonly [string, MissResult | string]> {
  const own = Object.entries(drivers).filter(([, driver]) => driver.server === server);
  const shared = Object.fromEntries(own.flatMap(([, { isolated, packages }]) => (isolated ? [] : Object.entries(packages))));
  const { port, stop } = await start(daemon);
  try {
    for (const [index, [name, driver]] of own.entries()) {
      const skipped = skippedForNode(driver);
      if (skipped !== undefined) {
        yield [name, skipped];
        continue;
      }
      const folder = folderOf('misses', driver.isolated ? `only-${name}` : server);
      await installInto(folder, driver.isolated ? driver.packages : shared);
      const gives = runTrials(path.join(folder, `${name}.mjs`), driver, index === 0 ? seed : '', url(port));
      yield [name, { server: driver.server, packages: driver.packages, gives }];
    }
  } finally {
    stop();
  }
}

function runTrials(file: string, { setup, trials }: Driver, seed: string, url: string): MissResult['gives'] {
  const members = Object.entries(trials).map(([name, code]) => `'${name}': (id) => ${code},`);
  writeFileSync(file, [setup, seed, 'export const trials = {', ...members, '};'].join('\n'));
  const scripts = ['../../bench/run.mjs', 'child.ts'].map((script) => path.join(import.meta.dirname, script));
  execFileSync(process.execPath, [...scripts, file, probedMembers.join(',')], {
    env: { ...process.env, DB: url, DO_NOT_TRACK: '1' },
    timeout: 60_000,
  });
  return JSON.parse(readFileSync(`${file}.json`, 'utf8')) as MissResult['gives'];
}
