import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fetching } from './git-repository.ts';
import { scratch } from './scratch.ts';

export const RELEASE = 'export async function free(store, id) {\n  await store.delete(`lock/${id}`);\n}\n';
export const SYNC = 'export function next(rows) {\n  return rows.at(-1).updatedAt;\n}\n';
export const SIGNED = '# Ours.\nversion: 1\nby: checkout team\n';

/** Three like hotspots, one risk with two findings, and code for a reviewer's risk. */
export function answerProject(files: Readonly<Record<string, string>> = {}): string {
  return scratch({
    'package.json': '{}',
    'design-review.yml': SIGNED,
    'src/a.js': RELEASE,
    'src/b.js': RELEASE.replace('free', 'freeB'),
    'src/c.js': RELEASE.replace('free', 'freeC'),
    'src/orders.js': fetching('orders'),
    'src/users.js': fetching('users'),
    'src/sync.js': SYNC,
    ...files,
  });
}

export function riskFlags(title = 'Cursor skips rows', place = 'src/sync.js:2'): readonly string[] {
  return ['--risk', title, '--item', '4.6', '--severity', 'high', '--place', place, '--reason', 'Rows share a timestamp.'];
}

export const answersText = (root: string): string => readFileSync(path.join(root, 'design-review.yml'), 'utf8');
