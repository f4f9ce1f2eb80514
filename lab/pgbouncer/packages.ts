/** Installs the PostgreSQL clients, and loads programs that import them. */
import { randomUUID } from 'node:crypto';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { folderOf, installInto } from '../harness/install.ts';

type Query = (sql: string) => PromiseLike<unknown>;

export interface Client {
  /** Sends a statement that takes this long. */
  readonly query: (seconds: number) => PromiseLike<unknown>;
  readonly transaction?: (work: (query: Query) => PromiseLike<unknown>) => PromiseLike<unknown>;
}

/** The export of each program in fixtures/pgbouncer. */
export type Open = (port: number, role: string) => Client | Promise<Client>;

export const DEPENDENCIES = {
  '@mikro-orm/core': '6.6.16',
  '@mikro-orm/postgresql': '6.6.16',
  '@prisma/adapter-pg': '7.10.1',
  'drizzle-orm': '0.45.4',
  knex: '3.3.0',
  pg: '8.23.1',
  'pg-promise': '12.7.1',
  'reflect-metadata': '0.2.2',
  sequelize: '6.37.8',
  typeorm: '0.3.27',
  postgres: '3.4.9',
};

/** `--quick` leaves these programs out, because their packages take most of the time to install. */
export const SLOW_TO_INSTALL = /drizzle|mikro-orm|prisma|typeorm/;

/** Installs the clients apart from the project's own dependencies, and returns their folder. */
export async function installClients(isQuick: boolean): Promise<string> {
  const folder = folderOf('pgbouncer', isQuick ? 'quick' : 'pinned');
  await installInto(folder, Object.fromEntries(Object.entries(DEPENDENCIES).filter(([name]) => !isQuick || !SLOW_TO_INSTALL.test(name))));
  return folder;
}

/** Imports a program from beside the installed clients. */
export async function loadProgram(folder: string, source: string): Promise<Open> {
  const file = path.join(folder, `${randomUUID()}.mjs`);
  writeFileSync(file, source);
  try {
    return ((await import(pathToFileURL(file).href)) as { open: Open }).open;
  } finally {
    rmSync(file);
  }
}
