import { describe, expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PRELUDE = `import mail from '@sendgrid/mail'; import { WebClient } from '@slack/web-api'; import axios from 'axios'; import { Queue } from 'bullmq';
import { Kafka } from 'kafkajs'; import { Pool } from 'pg'; import { ready } from 'elsewhere';
const pool = new Pool({ query_timeout: 5000 }); const slack = new WebClient(); const dead = new Queue('dead');
const consumer = () => new Kafka({ brokers: [process.env.KAFKA] }).consumer({ groupId: 'shop' });`;

const SLACK = `await slack.chat.postMessage({ channel: 'ops', text: 'hi' });`;
const MAIL = `await mail.send({ to: message.to, subject: 'Hello' });`;
const CREDIT = `await pool.query('UPDATE accounts SET balance = balance + $1 WHERE id = $2', [message.amount, message.id]);`;
const CREATION = `await pool.query('INSERT INTO orders (sku) VALUES ($1)', [message.sku]);`;
const BULK = `for (const to of message.list) await mail.send({ to, subject: 'News' });`;

/** One line. The unresolved check keeps the rule from deciding. */
function consumerOf(topic: string, work: string): string {
  return `void (async () => { const one = consumer(); await one.subscribe({ topic: '${topic}' }); await one.run({ eachMessage: async ({ message }) => { if (!(await ready(message))) return; ${work} } }); })();`;
}

/** The unread condition keeps the rule from deciding. */
const CLAIM = `setInterval(async () => {
  const { rows } = await pool.query("SELECT id FROM jobs WHERE status = 'pending' LIMIT 5 FOR UPDATE SKIP LOCKED");
  for (const { id } of rows) {
    await pool.query("UPDATE jobs SET status = 'processing', started_at = now() WHERE id = $1 AND status = 'pending'", [id]);
    await ready(id);
    await pool.query("UPDATE jobs SET status = 'done' WHERE id = $1 AND " + process.env.FILTER, [id]);
  }
}, 5000);
setInterval(() => pool.query("UPDATE jobs SET status = 'pending' WHERE status = 'processing' AND started_at < now() - interval '5 minutes'"), 60000);`;

function project(...lines: string[]): string {
  return scratch({
    'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'tsx main.ts' } }),
    'main.ts': [PRELUDE, ...lines].join('\n'),
  });
}

async function reviewOf(root: string): Promise<Review> {
  return JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
}

async function consumerHotspot(work: string) {
  const { hotspots } = await checkJson(project(consumerOf('orders', work)), '--show', 'hotspots');
  return hotspots?.find(({ source }) => source === 'consumer-write');
}

describe("a consumer's hotspot", () => {
  it.each([
    ['credit', 'pool.query', SLACK + CREDIT],
    ['message', 'mail.send', `try { await ready(); } catch { await dead.add('failed', message); } ${MAIL}`],
    ['bulk', 'mail.send', CREATION + BULK],
    ['creation', 'pool.query', MAIL + CREATION],
    ['message', 'mail.send', `await pool.query('INSERT INTO audit_logs (text) VALUES ($1)', [message]); ${MAIL}`],
  ])('names the most harmful write, a %s', async (kind, call, work) => {
    const hotspot = await consumerHotspot(work);
    expect(hotspot?.repeats).toMatchObject({ kind, call });
    expect(hotspot?.question).toContain(call);
  });

  it('keeps its fingerprint when it names another write', async () => {
    const [before, after] = [await consumerHotspot(SLACK), await consumerHotspot(SLACK + CREDIT)];
    expect(after?.question).not.toBe(before?.question);
    expect(after?.fingerprint).toBe(before?.fingerprint);
  });
});

describe('Ask in the meeting', () => {
  const WORK = [consumerOf('orders', CREATION), consumerOf('news', BULK), consumerOf('hello', MAIL), consumerOf('top-ups', CREDIT)];

  it('gives check the same order', async () => {
    const { stdout } = await fallacies(project(...WORK), 'check', '--rule', 'require-idempotency-key');
    expect([...stdout.matchAll(/main\.ts:(\d+):\d+ {2}hotspot/g)].map(([, line]) => Number(line))).toEqual([8, 6, 5]);
  });
});
