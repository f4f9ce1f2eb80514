import { expect } from 'vitest';
import { fallacies } from './real-cli.ts';
import { scratch } from './scratch.ts';

/** Line 3 is cited. */
export const SYNC = `export function nextPage(rows, cursor) {
  const sorted = rows.toSorted((a, b) => a.updatedAt - b.updatedAt);
  return sorted.filter((row) => row.updatedAt > cursor);
}
`;

/** Line 2 is cited. */
export const STORE = `export function saveCursor(state, page) {
  state.cursor = page.at(-1).updatedAt;
}
`;

/** A repository without findings. */
export function syncService(files: Readonly<Record<string, string>> = {}): string {
  return scratch({ 'package.json': '{ "type": "module" }', 'src/sync.js': SYNC, 'lib/store.js': STORE, ...files });
}

/** Records the risk `cursor-skips-rows` with digests of both files. */
export async function recordCursorRisk(root: string): Promise<string> {
  const flags = '--item 4.6 --severity critical --by bo --place src/sync.js:3 --place lib/store.js:2'.split(' ');
  const { code, stderr } = await fallacies(root, 'answer', '--risk', 'Cursor skips rows', '--reason', 'Ties are lost', ...flags);
  expect(code, stderr).toBe(0);
  return root;
}

/** An answers file with these risks, which default to a high one at `src/sync.js:3`. The first is on line 3. */
export function risksFile(...risks: readonly object[]): string {
  const defaults = { item: '4.6', severity: 'high', places: ['src/sync.js:3'] };
  return `version: 1\nrisks:\n${risks.map((risk) => `  - ${JSON.stringify({ ...defaults, ...risk })}\n`).join('')}`;
}
