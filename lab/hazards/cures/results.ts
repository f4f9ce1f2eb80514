/** The committed outcomes of the cures. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { EXAMPLES } from '../examples.ts';
import { locate, type CureScenario } from './scenario.ts';

/** The distinct outcomes of one variant, by fault. */
export type Outcomes = Readonly<Record<string, readonly string[]>>;

export interface CureResult {
  /** Of the files that ran, so that a test notices an edit without a new run. */
  readonly sha256: string;
  readonly variants: Readonly<Record<string, Outcomes>>;
}

const FILE = new URL('results.json', import.meta.url);

export function readCureResults(): Readonly<Record<string, CureResult>> {
  return JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, CureResult>;
}

export function writeCureResult(id: string, result: CureResult): void {
  const text = JSON.stringify({ ...readCureResults(), [id]: result }, null, 2);
  writeFileSync(FILE, `${text.replaceAll(/\[[^[\]]*\]/g, (list) => JSON.stringify(JSON.parse(list)))}\n`);
}

/** Any other client counts only where it is imported, so that adding one outdates no stored run. */
const COMMON_CLIENTS = ['postgres.ts', 'provider.ts', 'redis.ts'];

/** The files of these variants and the shared clients, by path. */
export function sourcesOf(id: string, variants: readonly string[]): ReadonlyMap<string, string> {
  const entryOf = (file: string): readonly [string, string] => [file, readFileSync(path.join(EXAMPLES, file), 'utf8')];
  const own = variants.map((variant) => entryOf(locate(id, variant).file));
  const isUsed = (client: string): boolean => COMMON_CLIENTS.includes(client) || own.some(([, text]) => text.includes(`clients/${client}`));
  const clients = readdirSync(path.join(EXAMPLES, 'cures/clients')).filter(isUsed).sort();
  return new Map([...clients.map((client) => entryOf(`cures/clients/${client}`)), ...own]);
}

export function digestOfCure(id: string, { flawed, advised }: CureScenario): string {
  const sources = sourcesOf(id, [...flawed, ...advised]);
  return createHash('sha256')
    .update([...sources.values()].join(''))
    .digest('hex');
}

/** Why the outcomes do not prove the cure, if they do not. */
export function problemOf({ flawed, advised, trials }: CureScenario, variants: CureResult['variants']): string | undefined {
  for (const variant of [...flawed, ...advised]) {
    const failed: string[] = [];
    for (const [fault, { correct }] of Object.entries(trials)) {
      const outcomes = variants[variant]?.[fault] ?? [];
      if (outcomes.length === 0) return `${variant} did not run under: ${fault}`;
      if (outcomes.some((outcome) => !correct.includes(outcome))) failed.push(fault);
    }
    if (advised.includes(variant) && failed.length > 0) return `${variant} fails under: ${failed.join(', ')}`;
    if (flawed.includes(variant) && failed.length === 0) return `${variant} must fail a trial`;
  }
  return undefined;
}

/** A Markdown table, aligned for a terminal. Wrong outcomes are bold. */
export function formatTable({ observed, trials }: CureScenario, variants: CureResult['variants']): string {
  const columns = [
    [observed.label, '---', ...Object.keys(variants)],
    ...Object.entries(trials).map(([fault, { correct }]) => {
      const mark = (outcome: string): string => (correct.includes(outcome) ? outcome : `**${outcome}**`);
      return [fault, '---', ...Object.values(variants).map((outcomes) => (outcomes[fault] ?? []).map(mark).join(' or '))];
    }),
  ].map((cells) => cells.map((cell) => cell.padEnd(Math.max(...cells.map(({ length }) => length)))));
  return (columns[0] ?? []).map((_cell, row) => `| ${columns.map((cells) => cells[row]).join(' | ')} |`).join('\n');
}
