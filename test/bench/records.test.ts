import path from 'node:path';
import { expect, it } from 'vitest';
import type { Build } from '../../bench/records/build.ts';
import { upgrade } from '../../bench/records/upgrade.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';
import { type Files, route, server } from '../system/support.ts';

const pays = (host: string) => `import pg from 'pg';\nconst pool = new pg.Pool();
${route('/pay', `pool.query('UPDATE a SET n = 1').then(() => fetch('https://${host}.acme.dev/', { method: 'POST' }))`, 'post')}
setInterval(() => fetch('https://${host}.acme.dev/sync', { method: 'POST' }), 60000);`;
const PRODUCT = { ...server('cart', pays('bank')), ...server('stock', pays('depot')) };

/** This build plays both parts. `altered` makes the later one differ. */
function upgraded(files: Files, altered = (build: Build): Build => build) {
  const cwd = scratch({ '.git/': '', ...files });
  const build: Build = (args, stdin = '') => runCli(args, { cwd, stdin, analyse });
  return upgrade({ earlier: build, current: altered(build), savedFile: path.join(scratch({}), 'answers.json') });
}

it('finds no loss where nothing changed', async () => {
  const result = await upgraded(PRODUCT);
  expect(result).toMatchObject({ names: ['cart', 'stock'], losses: [], kept: [] });
  expect(result?.entries).toBeGreaterThan(20);
});

it('reports a lost name, a lost entry and a new warning', async () => {
  const worse =
    (build: Build): Build =>
    async (args) => {
      const result = await build(args.map((arg) => arg.replace('--service=stock', '--service=gone')));
      if (args[0] !== 'review' || result.code !== 0) return result;
      const looked = { warnings: [{ path: 'design-review.yml', message: 'It matches nothing.' }] };
      return { ...result, stdout: JSON.stringify({ ...(JSON.parse(result.stdout) as object), hotspotAnswers: [], looked }) };
    };
  expect((await upgraded(PRODUCT, worse))?.losses).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^--service stock is refused: exit 2/),
      expect.stringMatching(/^hotspot \w+ was applied, and is missing$/),
      'new warning: design-review.yml: It matches nothing.',
    ]),
  );
});

it('passes over a product with one service', async () => {
  expect(await upgraded(server('cart'))).toBeUndefined();
});
