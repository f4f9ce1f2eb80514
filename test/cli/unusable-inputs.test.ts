import { expect, it } from 'vitest';
import type { Review } from '../../src/index.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const run = (files: Record<string, string>, ...argv: string[]) =>
  fallacies(scratch({ '.git/': '', 'package.json': '{}', 'main.js': 'export const one = 1;', ...files }), ...argv);

it('does not call code that is nested too deeply a syntax error', async () => {
  const { stderr } = await run({ 'main.js': `fetch(${'(\n'.repeat(50_000)}url${')\n'.repeat(50_000)});` }, 'check');
  expect(stderr).toContain('main.js: not checked: its code is nested too deeply to read');
  expect(stderr).not.toContain('syntax error');
});

it('notes an empty package.json', async () => {
  const { stderr } = await run({ 'package.json': '\n', 'main.js': "import 'axios';" }, 'check');
  expect(stderr).toContain('package.json is empty');
});

it('warns of a Compose file that a review cannot read', async () => {
  const { stderr } = await run({ 'compose.yml': 'services:\n  api: [\n' }, 'review');
  expect(stderr).toMatch(/compose\.yml:\d.*syntax error.*may lack what it deploys/);
});

it('says of an oversized Wrangler file only that it was not read', async () => {
  const { stdout } = await run({ 'wrangler.toml': `main = "main.js"\n${'# filler\n'.repeat(700_000)}` }, 'review', '--json');
  expect((JSON.parse(stdout) as Review).blindSpots.filter(({ path }) => path === 'wrangler.toml')).toMatchObject([{ kind: 'broken file' }]);
});
