import { describe, expect, it } from 'vitest';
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

function project(...lines: string[]): string {
  return scratch({
    'package.json': JSON.stringify({ name: 'shop', scripts: { start: 'tsx main.ts' } }),
    'main.ts': [PRELUDE, ...lines].join('\n'),
  });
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

describe('the hotspots of consumers', () => {
  const WORK = [consumerOf('orders', CREATION), consumerOf('news', BULK), consumerOf('hello', MAIL), consumerOf('top-ups', CREDIT)];

  it('are listed by the harm of the repeated write', async () => {
    const { stdout } = await fallacies(project(...WORK), 'check', '--rule', 'require-idempotency-key');
    expect([...stdout.matchAll(/main\.ts:(\d+):\d+ {2}hotspot/g)].map(([, line]) => Number(line))).toEqual([8, 6, 5]);
  });
});
