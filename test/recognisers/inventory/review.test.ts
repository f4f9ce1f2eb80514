import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { World } from '../../../src/engine/world.ts';
import { Effort } from '../../../src/link/query/effort.ts';
import { inventoryOf, serviceWith } from '../../support/inventory.ts';
import { fallacies } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const service = (route: string) => `import express from 'express'; import { Pool } from 'pg';
const db = new Pool(); const app = express(); app.listen(80);
app.post('${route}', async (req, res) => {
  await db.query('INSERT INTO orders (id) VALUES ($1)', [req.body.id]);
  await db.query('INSERT INTO shipments (id) VALUES ($1)', [req.body.id]);
  res.end();
});`;
const manifest = (name: string) => JSON.stringify({ name, scripts: { start: 'node src/app.ts' }, dependencies: { express: '*', pg: '*' } });
const TWO_SERVICES = {
  '.git/HEAD': '',
  'package.json': '{ "private": true, "workspaces": ["apps/*"] }',
  'apps/shop/package.json': manifest('shop'),
  'apps/shop/src/app.ts': service('/orders'),
  'apps/admin/package.json': manifest('admin'),
  'apps/admin/src/app.ts': service('/imports'),
};
const reviewOf = async (root: string, ...argv: string[]) => {
  const { code, stdout, stderr, asked } = await fallacies(root, 'review', '--format', 'json', ...argv);
  return { code, stderr, asked, review: JSON.parse(stdout) as Review };
};

afterEach(() => vi.restoreAllMocks());

describe('the inventory of a review', () => {
  it('has a sentence and places for each row', async () => {
    expect(await inventoryOf(service('/orders'))).toEqual([
      {
        kind: 'separate-writes',
        text: '`POST /orders` writes `orders` and `shipments` with no common transaction.',
        at: { path: 'src/app.ts', line: 4, column: 9 },
        also: [{ path: 'src/app.ts', line: 5, column: 9 }],
      },
    ]);
  });

  it('is present when it is empty', async () => {
    expect((await reviewOf(serviceWith('export const one = 1;'), '--no-cache')).review.inventory).toEqual([]);
  });

  it('keeps a backtick or line break out of a name', async () => {
    const [row] = await inventoryOf(service('/a`b\\nc'));
    expect(row?.text).toMatch(/^`POST \/ab c` writes/);
  });

  it('names an anonymous procedure by its key', async () => {
    const source = service('/orders').replace(
      "app.post('/orders',",
      'const t = initTRPC.create(); export const router = t.router({ submit: t.procedure.mutation(',
    );
    const [row] = await inventoryOf(`import { initTRPC } from '@trpc/server'; ${source.slice(0, -1)} });`);
    expect(row?.text).toMatch(/^`submit` writes/);
  });

  it.each([
    [[], ['apps/admin/src/app.ts', 'apps/shop/src/app.ts']],
    [['--service', 'shop'], ['apps/shop/src/app.ts']],
    [['apps/admin/src'], ['apps/admin/src/app.ts']],
  ])('covers only the code that %j selects', async (argv, paths) => {
    expect((await inventoryOf(TWO_SERVICES, ...argv)).map(({ at }) => at.path)).toEqual(paths);
  });

  it('is not computed by check', async () => {
    const inventory = vi.spyOn(World.prototype, 'inventory');
    await fallacies(serviceWith(service('/orders')), 'check', '--preset', 'all', '--no-cache');
    expect(inventory).not.toHaveBeenCalled();
  });

  it('comes from the cache, also for one service', async () => {
    const root = serviceWith(TWO_SERVICES);
    const cache = ['--cache-location', scratch()];
    const cold = await reviewOf(root, ...cache);
    const warm = await reviewOf(root, ...cache);
    const one = await reviewOf(root, ...cache, '--service', 'shop');
    expect([warm.asked, one.asked]).toEqual([undefined, undefined]);
    expect(cold.review.inventory).toHaveLength(2);
    expect(warm.review.inventory).toEqual(cold.review.inventory);
    expect(one.review.inventory).toEqual(cold.review.inventory.slice(1));
  });

  it('reports a fault of its own, which makes the review incomplete and is not cached', async () => {
    const root = serviceWith(service('/orders'));
    const argv = ['--cache-location', scratch(), '--strict-input'];
    const broken = vi.spyOn(Effort.prototype, 'within').mockImplementation((kind, work) => {
      if (kind === 'inventory') throw new Error('broken');
      return work();
    });
    const faulty = await reviewOf(root, ...argv);
    broken.mockRestore();
    const sound = await reviewOf(root, ...argv);
    expect(faulty.stderr).toContain('listing the inventory of src/app.ts failed (Error: broken)');
    expect(faulty.review.looked.warnings).toMatchObject([{ internal: true }]);
    expect(sound.review.inventory).toHaveLength(1);
    expect(faulty.code).toBe(sound.code);
    expect(faulty.review).toEqual({
      ...sound.review,
      inventory: [],
      hotspotDigests: undefined,
      pageAgenda: sound.review.pageAgenda.filter(({ kind }) => kind === 'problem'),
      pageQuestions: faulty.review.pageQuestions,
      guidelines: sound.review.guidelines.map((one) => ({ ...one, standing: expect.anything() as unknown })),
      progress: { ...sound.review.progress, places: { open: 0, settled: 0, risk: 0 } },
      looked: { ...sound.review.looked, warnings: faulty.review.looked.warnings, notCheckedInFull: ['.'] },
    });
  });
});
