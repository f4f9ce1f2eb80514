import { describe, expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';
import { webhook } from '../../support/rules/stripe-webhook.ts';

describe('a webhook that consumes a row', () => {
  const post = "await trx('postings').insert({ cents: 5 });";
  const remove = "await trx('holds').where({ id }).del();";
  it.each([
    ['nothing', 'locks and deletes it', `await lock(trx, id); ${post} ${remove}`, ''],
    ['hotspot', 'does not lock it', `await find(trx, id); ${post} ${remove}`, ''],
    ['finding', 'does not delete it', `await lock(trx, id); ${post}`, ''],
    ['finding', 'goes on without it', `await trx('holds').where({ id }).forUpdate(); ${post} ${remove}`, ''],
    ['finding', 'deletes it after the commit', `await lock(trx, id); ${post}`, remove.replace('trx', 'db')],
  ])('gives %s if it %s', async (result, _name, inside, after) => {
    const body = `await db.transaction(async (trx) => { ${inside} }); ${after} res.end();`;
    expect(await reported('require-idempotency-key', webhook(body))).toBe(result);
  });
});

describe('a lookup of the sender', () => {
  const lookUp = "const rows = await db('guests').where({ phone });";
  const register = "await db('guests').insert({ phone });";
  const write = "await db('tickets').insert({ phone }); res.end();";
  it.each(['!rows.find((row) => row.phone === phone)', '!rows[0]', 'rows.length === 0'])('is no deduplication: %s', async (isNew) => {
    const body = `${lookUp} if (${isNew}) { ${register} return res.end(); } ${write}`;
    expect(await reported('require-idempotency-key', webhook(body))).not.toBe('nothing');
  });

  it('is no deduplication if only the other branch writes the row', async () => {
    const body = `const guest = await db('guests').where({ phone }).first();
      if (guest.plan === 'flat') { await db('guests').where({ phone }).update({ paid: true }); res.end(); } else { ${write} }`;
    expect(await reported('require-idempotency-key', webhook(body))).toBe('hotspot');
  });

  it('protects the work that only a new sender causes', async () => {
    const body = `${lookUp} if (rows.length > 0) return res.end(); ${register} ${write}`;
    expect(await reported('require-idempotency-key', webhook(body))).toBe('nothing');
  });
});

describe('a listener that a method stores in a field', () => {
  const channel = (
    ...listeners: string[]
  ): string => `import express from 'express'; import Stripe from 'stripe'; import { Pool } from 'pg';
    const pool = new Pool(), stripe = new Stripe('key');
    type Listener = (event: { id: string; cents: number }) => Promise<void>;
    class Purchases {
      private listener?: Listener;
      subscribe(listener: Listener) { this.listener = listener; }
      start() {
        express().post('/paid', async (req, res) => {
          await this.listener(stripe.webhooks.constructEvent(req.body, req.headers['stripe-signature'], 'secret'));
          res.end();
        });
      }
    }
    ${listeners.map((sql) => `new Purchases().subscribe(async ({ id, cents }) => { await pool.query('${sql}', [id, cents]); });`).join('\n')}`;
  const add = 'UPDATE members SET balance = balance + $2 WHERE id = $1';
  const set = 'UPDATE members SET price = $2 WHERE id = $1';

  it.each([
    ['finding', 'adds', [add]],
    ['nothing', 'overwrites', [set]],
    ['nothing', 'differs between instances', [add, set]],
  ])('gives %s if it %s', async (result, _name, listeners) => {
    expect(await reported('require-idempotency-key', channel(...listeners))).toBe(result);
  });
});
