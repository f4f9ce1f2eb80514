/** The example files, and the packages that they run with. */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'rolldown';
import { folderOf, installInto } from '../harness/install.ts';

export const VARIANTS = ['flagged', 'advised'] as const;
export type Variant = (typeof VARIANTS)[number];

/** The labs that run flagged and advised files. Each has a folder of this name in `lab/` and in `fixtures/`. */
export type Lab = 'hazards' | 'coordination';

export const PINNED = {
  axios: '1.21.1',
  bullmq: '6.9.0',
  express: '5.3.0',
  ioredis: '5.11.1',
  mongodb: '6.22.0',
  mongoose: '9.12.1',
  'mongoose-8': 'npm:mongoose@8.24.10',
  'node-cron': '4.6.0',
  'p-retry': '7.1.1',
  pg: '8.23.1',
  redlock: '5.0.0-beta.2',
  stripe: '17.7.0',
} as const;

export const EXAMPLES = path.resolve(import.meta.dirname, '../../fixtures/hazards');
export const INSTALLED = folderOf('hazards', 'pinned');

/** The cures start hundreds of processes, which would spend most of their time finding the files of these packages. */
const BUNDLED = ['axios', 'ioredis', 'pg', 'stripe'];

/** Installs the packages and compiles the examples beside them. A process starts several times faster without a TypeScript loader. */
export async function installExamples(): Promise<void> {
  await installInto(INSTALLED, PINNED);
  cpSync(EXAMPLES, INSTALLED, { recursive: true });
  const files = readdirSync(EXAMPLES, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  await build({
    input: {
      child: path.join(import.meta.dirname, 'child.ts'),
      ...Object.fromEntries(files.map((file) => [file, path.join(INSTALLED, file)])),
    },
    platform: 'node',
    external: ['pg-native', 'supports-color', ...Object.keys(PINNED).filter((name) => !BUNDLED.includes(name))],
    output: { dir: INSTALLED, entryFileNames: '[name].mjs', chunkFileNames: '[name]-[hash].mjs' },
  });
}

/** The source text of an example. */
export function readExample(name: string, variant: Variant, lab: Lab = 'hazards'): string {
  return readFileSync(new URL(`../../fixtures/${lab}/${name}/${variant}.ts`, import.meta.url), 'utf8');
}
