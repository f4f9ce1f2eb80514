import { describe, expect, it } from 'vitest';
import type { TransactionSite } from '../../../src/link/program-facts.ts';
import { transactionsOf } from '../../../src/recognisers/transactions/sites.ts';
import { programOf } from '../../support/program.ts';

const head = `
  import axios from 'axios';
  import { PrismaClient } from '@prisma/client';
  import { Pool } from 'pg';
  const prisma = new PrismaClient();
  const pool = new Pool({ query_timeout: 1000 });
  const send = (id: string) => axios.post('https://a.dev', { id }, { timeout: 100 });
`;

function transactionsIn(text: string, others: Readonly<Record<string, string>> = {}): readonly TransactionSite[] {
  const program = programOf({ ...others, 'service.ts': head + text });
  const unit = program.unit('service.ts');
  if (unit === undefined) throw new Error('no such file');
  return transactionsOf(program, unit);
}

const calleesIn = (text: string, others?: Readonly<Record<string, string>>) =>
  transactionsIn(text, others).flatMap(({ calls }) => calls.map(({ callee }) => callee));

describe('calls in a transaction', () => {
  it('are those of its callback, of functions that it calls, and of callbacks inside', () => {
    expect(
      calleesIn(`
      async function deep(id: string) { await wide(id); }
      async function wide(id: string) { await send(id); }
      prisma.$transaction(async (tx) => { await send('1'); await deep('2'); await Promise.all(['3'].map((id) => send(id))); });
    `),
    ).toEqual(['send', 'deep', 'send']);
  });

  it('have a call path that ends with the remote call', () => {
    const [site] = transactionsIn(`
      async function deep(id: string) { await wide(id); }
      async function wide(id: string) { await send(id); }
      prisma.$transaction(async (tx) => { await deep('2'); });
    `);
    expect(site?.calls[0]?.path.map(({ message }) => message)).toEqual(['calls wide', 'calls send', 'calls axios.post']);
  });

  it('mark the transaction as unused if the callback has no parameter', () => {
    const unused = (work: string) => transactionsIn(`prisma.$transaction(${work});`).map((site) => site.unused);
    expect(unused('async () => { await send("1"); }')).toEqual([true]);
    expect(unused('async (tx) => { await send("1"); }')).toEqual([undefined]);
  });

  it('are reported once, in the innermost transaction', () => {
    const sites = transactionsIn(`
      const add = (id: string) => prisma.$transaction(async (tx) => { await tx.order.create({ data: { id } }); await send(id); });
      prisma.$transaction(async (tx) => { await tx.order.deleteMany(); await add('1'); });
    `);
    expect(sites.map(({ calls, excused }) => [calls.map(({ callee }) => callee), excused])).toEqual([
      [['send'], undefined],
      [[], 'told-inside'],
    ]);
  });

  it('exclude calls after COMMIT or ROLLBACK', () => {
    expect(
      calleesIn(`
      export async function run(ok: boolean) {
        const client = await pool.connect();
        await client.query('BEGIN');
        if (!ok) { await client.query('ROLLBACK'); await send('refused'); return; }
        await send('inside');
        await client.query('COMMIT');
        await send('after');
      }
    `),
    ).toEqual(['send']);
  });

  it('exclude calls that are not awaited and handlers that are only registered', () => {
    expect(
      calleesIn(`
      import { EventEmitter } from 'node:events';
      const bus = new EventEmitter();
      prisma.$transaction(async (tx) => {
        void send('1');
        send('2').catch(() => {});
        bus.on('paid', () => send('3'));
        setTimeout(() => send('4'), 10);
      });
    `),
    ).toEqual([]);
  });

  it('include a call whose promise is awaited later', () => {
    expect(calleesIn(`prisma.$transaction(async (tx) => { const sent = send('1'); await tx.a.findMany(); await sent; });`)).toEqual([
      'send',
    ]);
  });

  it('are found in a callback passed to a transaction wrapper of another file', () => {
    const wrapper = `
      import { PrismaClient } from '@prisma/client';
      const prisma = new PrismaClient();
      export const inTransaction = <T>(work: (tx: unknown) => Promise<T>) => prisma.$transaction((tx) => work(tx));
    `;
    expect(
      calleesIn(`import { inTransaction } from './wrapper'; inTransaction(async () => { await send('1'); });`, { 'wrapper.ts': wrapper }),
    ).toEqual(['send']);
  });

  it('include a callback parameter that a caller binds to a remote call', () => {
    const sites = transactionsIn(
      `
      export const refresh = (ask: (id: string) => Promise<unknown>) => prisma.$transaction(async (tx) => { await tx.a.findMany(); await ask('1'); });
    `,
      {
        'caller.ts': `import { refresh } from './service'; import axios from 'axios'; refresh((id) => axios.post('https://b.dev', { id }, { timeout: 100 }));`,
      },
    );
    expect(sites.flatMap(({ calls }) => calls.map(({ callee, reaches }) => [callee, reaches.callee]))).toEqual([['ask', 'axios.post']]);
  });

  it('do not include a job that is given the transaction', () => {
    expect(
      calleesIn(`
      import PgBoss from 'pg-boss';
      import knex from 'knex';
      const boss = new PgBoss('postgres://db');
      const db = knex({ client: 'pg', connection: process.env.DATABASE_URL });
      db.transaction(async (trx) => { await boss.send('welcome', { id: 1 }, { db: trx }); });
    `),
    ).toEqual([]);
  });

  it('list a recursive function once', () => {
    expect(
      calleesIn(`
      async function walk(id: string): Promise<void> { if (id) await walk(id); await send(id); }
      prisma.$transaction(async (tx) => { await walk('1'); });
    `),
    ).toEqual(['walk']);
  });
});

describe('a transaction without a call to another service', () => {
  const isComplete = (work: string) =>
    transactionsIn(`
    import { pick, later } from 'some-helpers';
    const brief = (order) => pick(order, 'id');
    const settle = async (context) => { await context.billing.charge(); };
    export const save = (order, context) => prisma.$transaction(async (tx) => { ${work} });
  `).map(({ complete }) => complete);

  it.each([
    "await tx.order.create({ data: pick(order, 'id') });",
    'await tx.order.create({ data: brief(order) });',
    'context.logger.info(order.lines.length); await tx.order.deleteMany();',
  ])('is completely analysed if no unresolved call is awaited: %s', (work) => {
    expect(isComplete(work)).toEqual([true]);
  });

  it.each([
    'await later(order);',
    'await context.billing.charge(order);',
    'await settle(context);',
    'await Promise.all([tx.order.deleteMany(), context.billing.charge(order)]);',
    'await Promise.all(order.lines.map((line) => context.billing.charge(line)));',
  ])('is incompletely analysed if an unresolved call is awaited: %s', (work) => {
    expect(isComplete(work)).toEqual([false]);
  });
});

it('a transaction of an unknown database is completely analysed if it only calls its own handle', () => {
  const sites = transactionsIn(
    `import { db } from '@acme/db'; export const save = (id) => db.transaction(async (tx) => { await tx.update(orders).set({ id }); await tx.query.orders.findFirst(); });`,
  );
  expect(sites.map(({ complete }) => complete)).toEqual([true]);
});
