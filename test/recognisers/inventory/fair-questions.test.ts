import { expect, it } from 'vitest';
import { listed, serviceWith } from '../../support/inventory.ts';
import { reviewOf } from '../../support/places-project.ts';

const service = (code: string): string => `import express from 'express';
import { PrismaClient } from '@prisma/client';
import { Queue } from 'bullmq';
const db = new PrismaClient();
const queue = new Queue('scans');
const app = express();
${code}
app.listen(3000);`;
const route = (name: string, body: string): string => `app.post('/${name}', async (req, res) => { ${body} res.end(); });`;
const routesIn = (texts: readonly string[]): readonly string[] => texts.flatMap((text) => /POST \/(\w+)/.exec(text)?.[1] ?? []).sort();

it('takes a test that a mapped row exists for no check of its status', async () => {
  const close = "await change(req.body.id, { status: 'closed' });";
  const code = `async function shelfOf(id: string) {
  const row = await db.shelf.findUnique({ where: { id } });
  if (!row) return null;
  return { id: row.id, name: row.name, status: row.status };
}
async function change(id: string, input: { name?: string; status?: string }) {
  const data: Record<string, string> = {};
  if (input.name !== undefined) data.name = input.name;
  if (input.status !== undefined) data.status = input.status;
  await db.shelf.update({ where: { id }, data });
}
app.post('/rename', async (req, res) => {
  const shelf = await shelfOf(req.body.id);
  if (!shelf) return res.sendStatus(404);
  await change(req.body.id, { name: req.body.name });
  res.end();
});
app.post('/close', async (req, res) => {
  const shelf = await shelfOf(req.body.id);
  if (!shelf || shelf.status !== 'open') return res.sendStatus(409);
  await change(req.body.id, { status: 'closed' });
  res.end();
});
async function openShelf(id: string) {
  const row = await db.shelf.findUnique({ where: { id } });
  if (row.status !== 'open') return null;
  return { id: row.id, status: row.status };
}
async function ifOpen(id: string) {
  const row = await db.shelf.findUnique({ where: { id } });
  if (row.status === 'open') return { id, status: row.status };
  return null;
}
${route('trailing', `if (!(await ifOpen(req.body.id))) return; ${close}`)}
${route('null', `if ((await shelfOf(req.body.id)) === null) return; ${close}`)}
${route('helper', `if (!(await openShelf(req.body.id))) return; ${close}`)}
${route('policy', `if (!req.allows(await shelfOf(req.body.id))) return; ${close}`)}`;
  expect(routesIn(await listed('check-then-write', service(code)))).toEqual(['close', 'helper', 'policy', 'trailing']);
});

it("takes a token's last use for no first write", async () => {
  const code = `async function signIn(id: string) {
  await db.token.update({ where: { id }, data: { lastUsedAt: new Date() } });
}
app.post('/shelves', async (req, res) => {
  await signIn(req.body.token);
  res.json(await db.shelf.create({ data: { name: req.body.name } }));
});
app.post('/books', async (req, res) => {
  const book = await db.book.create({ data: { title: req.body.title } });
  res.json(await db.copy.create({ data: { bookId: book.id } }));
});
`;
  expect(routesIn(await listed('separate-writes', service(code)))).toEqual(['books']);
});

it('takes a write that also follows success for no reaction to a failure', async () => {
  const fail = "await db.book.update({ where: { id: req.body.id }, data: { status: 'failed' } });";
  const code = `async function hint(id: string) {
  try {
    return (await queue.add('hint', { id })).id;
  } catch (error) {
    console.error(error);
    return null;
  }
}
async function submit(id: string) {
  if (!process.env.SCANS) return { status: 'off' };
  await queue.add('scan', { id });
  const hintId = await hint(id);
  return { status: 'taken', hintId };
}
app.post('/shelves', async (req, res) => {
  const reply = await submit(req.body.id);
  if (reply.status === 'taken') {
    await db.shelf.update({ where: { id: req.body.id }, data: { status: 'waiting' } });
  }
  res.end();
});
app.post('/books', async (req, res) => {
  try {
    await queue.add('scan', { id: req.body.id });
  } catch {
    await db.book.update({ where: { id: req.body.id }, data: { status: 'failed' } });
  }
  res.end();
});
${route('hint', `const reply = await submit(req.body.id); if (reply.hintId === null) ${fail}`)}
${route('flag', `let failed = false; try { await queue.add('scan', {}); } catch { failed = true; } if (failed) ${fail}`)}`;
  expect(routesIn(await listed('write-on-failure', service(code)))).toEqual(['books', 'flag', 'hint']);
});

it('groups the writes that end in one statement, except for money and an unknown table', async () => {
  const tables = ['author', 'branch', 'reader', 'shelf'];
  const create = (table: string): string => `await db.${table}.create({ data: req.body });`;
  const code = [
    'async function announce(topic: string) { await db.outbox.create({ data: { topic } }); }',
    'async function store(sql: string) { await db.$executeRawUnsafe(`INSERT INTO ${sql} VALUES (1)`); }',
    ...tables.map((table) => route(table, `${create(table)} await announce('${table}');`)),
    ...tables.map((table) => route(`any_${table}`, `${create(table)} await store(req.body.table);`)),
    route('pay', "await db.wallet.update({ where: { id: req.body.id }, data: { balance: { decrement: 5 } } }); await announce('paid');"),
    route('books', create('book') + create('outbox')),
  ];
  const { pageQuestions } = await reviewOf(serviceWith(service(code.join('\n'))));
  const { places = [], groups = [] } = pageQuestions.find(({ id }) => id === 'half-done') ?? {};
  expect(places).toHaveLength(10);
  expect(groups.map((group) => routesIn(places.flatMap(({ id, text }) => (group.places.includes(id) ? text : []))))).toEqual([tables]);
  expect(groups[0]?.text).toBe('write `outbox` after another write with no common transaction, all through the same call.');
});
