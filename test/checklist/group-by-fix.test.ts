import { describe, expect, it } from 'vitest';
import { groupByFix } from '../../checklist/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { inDirectory } from '../support/run-case.ts';

const HELPERS = `import axios from 'axios'; import { Queue } from 'bullmq'; import { Pool } from 'pg'; import Stripe from 'stripe';
export const pool = new Pool();
const queue = new Queue('mail');
const stripe = new Stripe(process.env.KEY);
export async function sendMail(to) {
  await axios.post('https://mail.acme.dev/send', { to });
}
export async function queueMail(to) {
  await queue.add('send', { to });
}
export async function charge(amount) {
  await stripe.charges.create({ amount, currency: 'eur' });
}`;

const IN_LOOP = 'for (const user of users) await sendMail(user);';
const SWALLOWED = 'try { await sendMail(users); } catch {}';

/** Each of `files` files runs `body`. Gives the rules of each entry's findings. */
function entriesOf(body: string, rules: string[], files = 11): Promise<string[][]> {
  const caller = `import { charge, pool, queueMail, sendMail } from './helpers.js';
    export async function run(users) { ${body} }`;
  const callers = Array.from({ length: files }, (_, index) => [`caller${index}.js`, caller] as const);
  return inDirectory(new Map([['package.json', '{}'], ['helpers.js', HELPERS], ...callers]), async (root) => {
    const { findings, judgements } = await analyse({ root, rules, contexts: ['server'] });
    return groupByFix(findings, judgements).map((entry) => entry.findings.map(({ rule }) => rule));
  });
}

const eleven = (rule: string) => Array.from({ length: 11 }, () => rule);

describe('eleven calls of one helper', () => {
  it.each([
    ['no-remote-call-in-loop', IN_LOOP],
    ['no-swallowed-remote-error', SWALLOWED],
    ['no-remote-call-in-transaction', "await pool.query('BEGIN'); await sendMail(users); await pool.query('COMMIT');"],
    [
      'no-unbounded-fanout',
      "const { rows } = await pool.query('SELECT * FROM users'); await Promise.all(rows.map((row) => sendMail(row)));",
    ],
    ['no-floating-publish', 'queueMail(users);'],
    ['no-dual-write', "await pool.query('INSERT INTO users (name) VALUES ($1)', [users]); await queueMail(users);"],
    ['require-idempotency-key', 'for (let attempt = 0; attempt < 3; attempt++) { try { return await charge(users); } catch {} }'],
  ])('are one entry of %s', async (rule, body) => {
    expect(await entriesOf(body, [rule])).toEqual([eleven(rule)]);
  });

  it('are one entry for each rule', async () => {
    const rules = ['no-remote-call-in-loop', 'no-swallowed-remote-error'];
    expect(await entriesOf(`${IN_LOOP}\n${SWALLOWED}`, rules)).toEqual(rules.map(eleven));
  });

  it('do not split the entry of their file', async () => {
    const body = `${`${SWALLOWED}\n`.repeat(11)} try { await charge(users); } catch {}`;
    expect((await entriesOf(body, ['no-swallowed-remote-error'], 1)).map((entry) => entry.length)).toEqual([12]);
  });

  it('stay apart from calls that share no helper', async () => {
    const body = "for (const user of users) await pool.query('DELETE FROM users WHERE id = $1', [user]);";
    expect(await entriesOf(body, ['no-remote-call-in-loop'])).toHaveLength(11);
  });
});
