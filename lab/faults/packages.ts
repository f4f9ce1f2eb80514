/** The packages that the cures are run with. All but Prisma's run on Node 20. */
import { folderOf, installInto } from '../harness/install.ts';
import { loadFrom } from '../harness/load.ts';

export const PINNED = {
  '@prisma/orm-family-sql': '8.0.1',
  '@prisma/orm-framework': '8.0.1',
  '@prisma/orm-postgres': '8.0.1',
  '@prisma/orm-target-postgres': '8.0.1',
  '@supabase/supabase-js': '2.109.0',
  amqplib: '2.4.4',
  got: '14.6.6',
  ioredis: '6.2.0',
  kafkajs: '2.2.4',
  openai: '6.49.0',
  'p-map': '7.0.3',
  'p-retry': '7.1.1',
  pg: '8.23.1',
  redis: '6.4.0',
  stripe: '23.4.0',
  ws: '8.23.4',
} as const;

export type PackageName = keyof typeof PINNED;

const FOLDER = folderOf('faults', 'pinned');

export function installPackages(): Promise<void> {
  return installInto(FOLDER, PINNED);
}

/** Imports an installed package. The caller declares the members that it uses. */
export function load<Module>(name: PackageName | `${PackageName}/${string}`): Promise<Module> {
  return loadFrom(FOLDER, name);
}
