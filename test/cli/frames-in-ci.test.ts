import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const SOURCE = [
  "import got from 'got';",
  "export const place = (q) => [`é ${q}`, got('/places', { method: 'GET', searchParams: { key: 'PLANTED', q } })]; // PLANTED too",
].join('\r\n');

const run = async (argv, env) => {
  const cwd = scratch({ '.git/': '', 'package.json': '{"type":"module"}', 'a.js': SOURCE.replace('/places', 'https://maps.example/v1') });
  return (await runCli(argv, { cwd, analyse, env })).stdout;
};

it.each([[['check']], [['check', '--long']], [['explain', '--finding', 'a.js:2']]])('%j hides strings and comments in CI', async (argv) => {
  const printed = await run(argv, { CI: 'true' });
  expect(printed).toContain("method: 'GET'");
  expect(printed).not.toMatch(/PLANTED|│.*maps\.example/);
  expect(await run(argv, {})).toMatch(/│.*maps\.example/);
});

it('keeps the caret under the reported code', async () => {
  const lines = (await run(['check', '--long'], { CI: 'true' })).split('\n');
  const index = lines.findIndex((line) => line.includes('^'));
  expect(lines[index - 1].slice(lines[index].indexOf('^'))).toMatch(/^got\('\*+', /);
});
