/** The example files, and the packages that they run with. */
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { folderOf, installInto } from '../harness/install.ts';

export const VARIANTS = ['flagged', 'advised'] as const;
export type Variant = (typeof VARIANTS)[number];

/** The labs that run flagged and advised files. Each has a folder of this name in `lab/` and in `fixtures/`. */
export type Lab = 'hazards' | 'coordination';

export const PINNED = {
  axios: '1.21.1',
  express: '5.3.0',
  ioredis: '5.11.1',
  'node-cron': '4.6.0',
  'p-retry': '7.1.1',
  pg: '8.23.1',
  redlock: '5.0.0-beta.2',
  stripe: '17.7.0',
} as const;

export const EXAMPLES = path.resolve(import.meta.dirname, '../../fixtures/hazards');
export const INSTALLED = folderOf('hazards', 'pinned');

/** Installs the packages and copies the examples beside them, so that their imports resolve. */
export async function installExamples(): Promise<void> {
  await installInto(INSTALLED, PINNED);
  cpSync(EXAMPLES, INSTALLED, { recursive: true });
}

/** The source text of an example. */
export function readExample(name: string, variant: Variant, lab: Lab = 'hazards'): string {
  return readFileSync(new URL(`../../fixtures/${lab}/${name}/${variant}.ts`, import.meta.url), 'utf8');
}
