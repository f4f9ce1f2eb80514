/** The inventory of a small service, as `review --format json` gives it. */
import { expect } from 'vitest';
import type { InventoryKind, InventoryRow, Review } from '../../checklist/index.ts';
import { fallacies } from './real-cli.ts';
import { violations } from './schemas.ts';
import { scratch } from './scratch.ts';

type Files = Readonly<Record<string, string>>;

/** A repository with these files, or with one `src/app.ts`. Unless it has a manifest, it depends on the packages that it imports. */
export function serviceWith(source: string | Files): string {
  const files = typeof source === 'string' ? { 'src/app.ts': source } : source;
  const imported = Object.values(files).flatMap((text) => [...text.matchAll(/(?:from |require\()'((?:@[\w-]+\/)?[\w-]+)['/]/g)]);
  const dependencies = Object.fromEntries(imported.map(([, name = '']) => [name, '*']));
  return scratch({ 'package.json': JSON.stringify({ name: 'shop', dependencies }), ...files });
}

/** Every row. The review must match its schema and have no internal fault. */
export async function inventoryOf(source: string | Files, ...argv: readonly string[]): Promise<readonly InventoryRow[]> {
  const { code, stdout, stderr } = await fallacies(serviceWith(source), 'review', '--format', 'json', '--no-cache', ...argv);
  if (code === 2) throw new Error(stderr);
  const review = JSON.parse(stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  expect(review.looked.warnings.filter(({ internal }) => internal)).toEqual([]);
  return review.inventory;
}

/** The sentences of one kind, the most important first. */
export async function listed(kind: InventoryKind, source: string | Files): Promise<readonly string[]> {
  return (await inventoryOf(source)).filter((row) => row.kind === kind).map(({ text }) => text);
}
