/** Code in which two kinds of places grow together, so that comparing each with each is quadratic. */
import type { Shape } from './shapes.ts';
import { lines } from './shared-functions.ts';

type Files = Record<string, string>;

const DEPENDENCIES = { '@prisma/client': '6.0.0', express: '5.1.0', 'http-proxy-middleware': '3.0.0', stripe: '17.0.0' };
const PRISMA = "import { PrismaClient } from '@prisma/client';\nexport const db = new PrismaClient();";

function service(name: string, body: string): Files {
  return {
    [`${name}/package.json`]: JSON.stringify({ name, type: 'module', scripts: { start: 'tsx main.ts' }, dependencies: DEPENDENCIES }),
    [`${name}/main.ts`]: `import express from 'express';\nconst app = express();\n${body}\napp.listen(3000);\n`,
  };
}

/** Services named `s0`, `s1` and so on. */
function system(...bodies: readonly string[]): Files {
  return {
    'compose.yaml': `services:\n${lines(bodies.length, (index) => `  s${index}:\n    build: ./s${index}`)}\n`,
    ...Object.fromEntries(bodies.flatMap((body, index) => Object.entries(service(`s${index}`, body)))),
  };
}

/** Each route calls its namesake in the peer, if there is one. */
function routes(size: number, peer?: string): string {
  const call = (index: number): string =>
    peer === undefined ? '' : `await fetch('http://${peer}:3000/r${index}', { signal: AbortSignal.timeout(3000) });`;
  return lines(size, (index) => `app.get('/r${index}', async (req, res) => {\n  ${call(index)}\n  res.json({});\n});`);
}

function chainedRoutes(size: number): Files {
  return system(routes(size, 's1'), routes(size, 's2'), routes(size, 's3'), routes(size));
}

function proxies(size: number): Files {
  const mounts = lines(size, (index) => `app.use('/p${index}', createProxyMiddleware({ target: 'http://s1:3000' }));`);
  return system(`import { createProxyMiddleware } from 'http-proxy-middleware';\n${mounts}`, routes(size, 's2'), routes(size));
}

/** One event of a webhook has many branches, each with a write of its own. */
function hookCases(size: number): Files {
  const handler = (index: number): string => `async function on${index}(plan) {
  const row = await db.plan.findUnique({ where: { id: plan.id } });
  if (!row) return;
  await db.plan.update({ where: { id: plan.id }, data: { status: plan.status, f${index}: 1 } });
}`;
  const body = `import Stripe from 'stripe';
${PRISMA}
const stripe = new Stripe(process.env.KEY);
${lines(size, handler)}
app.post('/webhooks/stripe', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
  const plan = event.data.object;
  switch (event.type) {
    case 'customer.subscription.updated':
      switch (plan.metadata.kind) {
${lines(size, (index) => `        case 'k${index}': await on${index}(plan); break;`)}
      }
  }
  res.sendStatus(200);
});`;
  return service('billing', body);
}

/** Each file stores two messages with one time, and reads their table in the order of that time. */
export function ties(size: number): Files {
  const mounts = lines(size, (index) => `import { reply${index} } from './reply${index}';\napp.post('/r${index}', reply${index});`);
  const files = service('chat', mounts);
  files['chat/db.ts'] = PRISMA;
  files['chat/prisma/schema.prisma'] = `model Message {
  id String @id @default(uuid())
  chatId String
  role String
  createdAt DateTime @default(now())
}\n`;
  for (let index = 0; index < size; index++) {
    files[`chat/reply${index}.ts`] = `import { db } from './db';
export async function reply${index}(req, res) {
  const chatId = req.body.id;
  await db.message.createMany({ data: [{ chatId, role: 'user' }, { chatId, role: 'assistant' }] });
  res.json(await db.message.findMany({ where: { chatId }, orderBy: { createdAt: 'asc' } }));
}\n`;
  }
  return files;
}

/** One handler has many lookups and inserts, none of which stops another. */
export function hookSteps(size: number): Files {
  const step = (index: number): string => `  const owner${index} = await db.account${index}.findFirst({ where: { ref: event.id } });
  await db.entry${index}.create({ data: { owner: owner${index}?.name, note: event.type } });`;
  const body = `import Stripe from 'stripe';
${PRISMA}
const stripe = new Stripe(process.env.KEY);
app.post('/webhooks/stripe', async (req, res) => {
  const event = stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], process.env.SECRET);
${lines(size, step)}
  res.sendStatus(200);
});`;
  return service('billing', body);
}

/** One file stamps a field in many places, and sorts and compares by it in as many. */
function stamps(size: number): Files {
  const group = (index: number): string => `export function record${index}(log, value) {
  log.push({ value, nodeId: os.hostname(), timestamp: Date.now() });
}
export function merge${index}(mine, theirs) {
  return [...mine, ...theirs].sort((a, b) => a.timestamp - b.timestamp).reduce((state, entry) => ({ ...state, ...entry.value }), {});
}
export function pick${index}(a, b) {
  return a.timestamp > b.timestamp ? a : b;
}`;
  return { 'index.js': `import os from 'node:os';\n${lines(size, group)}\n` };
}

/** The page cites a line of each route, and all are in one file. */
function citedRoutes(size: number): Files {
  const route = (index: number): string => `app.post('/orders${index}/:id', async (req, res) => {
  const order = { id: req.params.id, items: req.body.items, note: req.body.note ?? '' };
  if (!Array.isArray(order.items) || order.items.length === 0) return res.status(400).json({ error: 'no items' });
  const reply = await fetch(process.env.STOCK_URL + '/reserve${index}/' + order.id);
  if (!reply.ok) return res.status(502).json({ error: 'stock failed', status: reply.status });
  res.json({ ...order, stock: await reply.json() });
});`;
  return service('shop', lines(size, route));
}

/** Only `review` matches calls with routes. */
export const SYSTEM_SHAPES: readonly Shape[] = [
  { id: 'routes', size: 100, limit: 10, findingsEach: 3, files: chainedRoutes },
  { id: 'proxies', size: 100, limit: 10, findingsEach: 3, files: proxies },
];

export const PAIR_SHAPES: readonly Shape[] = [
  ...SYSTEM_SHAPES,
  { id: 'hookcases', size: 30, limit: 4, rule: 'no-stale-event-write', findings: 1, files: hookCases },
  { id: 'ties', size: 30, limit: 4, rule: 'no-wall-clock-ordering', files: ties },
  { id: 'hooksteps', size: 125, factor: 4, limit: 3.5, rule: 'require-idempotency-key', files: hookSteps },
  { id: 'stamps', size: 30, limit: 4, rule: 'no-wall-clock-ordering', findingsEach: 2, files: stamps },
  { id: 'cited-routes', size: 40, limit: 6, isPage: true, files: citedRoutes },
];
