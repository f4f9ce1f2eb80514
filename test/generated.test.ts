import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { pages } from '../scripts/generated-pages.ts';

const root = path.resolve(import.meta.dirname, '..');

it('`npm run generate` would change no registry', () => {
  const { status, stderr } = spawnSync(process.execPath, ['scripts/generate.mjs', '--check'], { cwd: root, encoding: 'utf8' });
  expect(stderr).toBe('');
  expect(status).toBe(0);
});

it.each(Object.keys(pages))('`npm run generate` would not change %s', (name) => {
  expect(readFileSync(path.join(root, name), 'utf8')).toBe(pages[name]);
});
