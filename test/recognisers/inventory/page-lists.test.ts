import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { scratch } from '../../support/scratch.ts';

const PACKAGES = { express: '^5.0.0', '@prisma/client': '^6.1.0', bullmq: '^5.0.0' };
const HEAD = `import express from 'express'; import { PrismaClient } from '@prisma/client';
const db = new PrismaClient(); const app = express(); app.listen(3000);
async function move(id, client = db) { await client.book.updateMany({ where: { id }, data: { shelf: 1 } }); }
`;
const route = (body: string) => `app.post('/merge', async (req, res) => {\n${body}\nres.end(); });\n`;
const MANIFEST = JSON.stringify({ name: 'shop', scripts: { start: 'node src/app.ts' }, dependencies: PACKAGES });
const service = (source: string) => scratch({ 'package.json': MANIFEST, 'src/app.ts': HEAD + source });

async function placesIn(root: string, kind: string) {
  const review = JSON.parse((await fallacies(root, 'review', '--format', 'json', '--no-cache')).stdout) as Review;
  expect(violations('review', review)).toEqual([]);
  expect(review.looked.warnings.filter(({ internal }) => internal)).toEqual([]);
  expect(review.inventory.map((row) => row.kind)).not.toContain(kind);
  return review.pageQuestions.flatMap(({ places }) => places).filter((place) => place.kind === kind);
}
const listed = async (kind: string, source: string) => (await placesIn(service(source), kind)).map(({ text }) => text);

describe('unawaited work', () => {
  it.each([
    ['move(1);', '`move`, which writes `book`; no catch seen.'],
    ['req.body.ids.forEach(async (id) => { await move(id); });', '`move` in `forEach`, which writes `book`; no catch seen.'],
    ['setTimeout(async () => { await move(1); }, 100);', '`move` in `setTimeout`, which writes `book`; no catch seen.'],
  ])('lists %s', async (body, end) => {
    expect(await listed('unawaited-work', route(body))).toEqual([`\`POST /merge\` does not wait for ${end}`]);
  });

  it.each([
    'await move(1);',
    'const moved = move(1); await moved;',
    'await Promise.all(req.body.ids.map((id) => move(id)));',
    'move(1).then(() => res.json({}));',
    'db.book.findMany().catch(console.error);',
  ])('does not list %s', async (body) => {
    expect(await listed('unawaited-work', route(body))).toEqual([]);
  });

  it('leaves a publish to its finding', async () => {
    const root = service(`import { Queue } from 'bullmq'; const queue = new Queue('books');\n${route("queue.add('move', req.body);")}`);
    expect((await fallacies(root, 'check', '--preset', 'all')).stdout).toContain('no-floating-publish');
    expect(await placesIn(root, 'unawaited-work')).toEqual([]);
  });
});

describe('open transactions', () => {
  const inside = (body: string) => route(`await db.$transaction(async (tx) => {\n${body}\n});`);
  const WRITE = 'await tx.invite.create({ data: req.body });\n';
  const SEND = "await fetch(process.env.MAIL_URL, { method: 'POST' });";

  it.each([
    [`${WRITE}await db.shelf.count();`, '`db.shelf.count`, which queries `shelf` outside that transaction.'],
    [`await tx.$executeRaw\`SELECT pg_advisory_xact_lock(1)\`;\n${SEND}`, '`fetch`, which calls another service.'],
  ])('lists %s', async (body, end) => {
    expect(await listed('open-transaction', inside(body))).toEqual([`In a transaction, \`POST /merge\` waits for ${end}`]);
  });

  it.each([
    ['a query that is given the transaction', 'await move(1, tx);'],
    ['a finding again', SEND],
    ['separate writes again', 'await db.shelf.create({ data: req.body });'],
  ])('does not list %s', async (_name, body) => {
    expect(await listed('open-transaction', inside(WRITE + body))).toEqual([]);
  });

  it('shows a wait for unresolved code', async () => {
    const source = `import { bus } from 'event-bus';\n${inside(`${WRITE}await bus.emit('invited');`)}`;
    expect(await listed('transaction-await', source)).toEqual([expect.stringContaining('`bus.emit` is awaited in a transaction')]);
  });
});
