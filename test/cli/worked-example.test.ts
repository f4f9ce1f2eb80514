import { expect, it } from 'vitest';
import { EXAMPLES } from '../../src/cli/explain/example-headings.ts';
import { rulePage, wholeRuleText } from '../../src/cli/rule-page.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const service = (code: string, dependencies = {}) =>
  scratch({ '.git/': '', 'package.json': JSON.stringify({ main: 'a.ts', dependencies }), 'a.ts': code });
const formOf = (rule: string, heading: string) => wholeRuleText(rule).split(`\n### ${heading}`)[1].split('\n##')[0];
const codeIn = (form: string) => [...form.matchAll(/```ts\n[^`][^]*?```/g)].map(([block]) => block);

async function explained(rule: string, code: string, dependencies?: object) {
  const root = service(code, dependencies);
  const [finding] = (await checkJson(root, '--rule', rule)).findings;
  return (await fallacies(root, 'explain', '--finding', finding.fingerprint)).stdout;
}

it.each(Object.entries(EXAMPLES))('every heading for %s is on its page, once', (rule, rows) => {
  const headings = [...wholeRuleText(rule).matchAll(/^###? (.*)/gm)].map(([, heading]) => heading);
  expect(rows.filter(([start]) => headings.filter((heading) => heading.startsWith(start)).length !== 1)).toEqual([]);
});

it.each([
  ['require-idempotency-key', 'Paying the sellers'],
  ['require-idempotency-key', 'Paying out a balance'],
  ['require-idempotency-key', 'Paying from a job'],
  ['require-idempotency-key', 'Crediting a payment'],
  ['require-idempotency-key', 'Retrying a request'],
  ['require-idempotency-key', 'Sending from a job'],
  ['no-swallowed-remote-error', 'A refund after'],
  ['no-swallowed-remote-error', 'A failed cancellation'],
  ...Object.entries(EXAMPLES)
    .filter(([rule]) => ['require-fencing', 'no-wall-clock-ordering'].includes(rule))
    .flatMap(([rule, rows]) =>
      rows
        .filter(([start]) => !['Right', 'Calling another service', 'Enforcing a capacity'].includes(start))
        .map(([start]) => [rule, start]),
    ),
  ['require-timeout', 'Calling fetch'],
  ['require-timeout', 'Sharing an HTTP client'],
  ['require-timeout', 'Calling AWS'],
  ['require-timeout', 'Using a Redis client'],
  ['require-timeout', 'Using a PostgreSQL pool'],
  ['require-jitter', 'Waiting for a lock'],
  ['require-jitter', 'Retrying jobs'],
  ['require-jitter', 'Reconnecting'],
])('a finding of %s in the wrong code of "%s" gets its right code', async (rule, heading) => {
  const [wrong, right] = codeIn(formOf(rule, heading));
  const text = await explained(rule, wrong.slice('```ts\n'.length, -'```'.length));
  expect(text).toContain(right);
  expect(text).not.toContain(wrong);
});

it("prints an example's cautions, and those of the example that it refers to", async () => {
  const [wrong] = codeIn(formOf('require-idempotency-key', 'Paying out a balance'));
  const text = (await explained('require-idempotency-key', wrong.slice(6, -3))).replaceAll(/\s+/g, ' ');
  expect(text).toContain('so also run a job that pays open rows.');
  expect(text).toContain('Keep both the key and the lookup.');
});

it('prints the cautions that the reference has for a checked insert', async () => {
  const [wrong] = codeIn(formOf('require-fencing', 'Inserting a row'));
  expect(await explained('require-fencing', wrong.slice(6, -3))).toContain('READ COMMITTED');
});

it("prints no example of another library's cure", async () => {
  const code = "import amqp from 'amqplib'; export const broker = await amqp.connect(process.env.BROKER_URL);";
  expect(await explained('require-error-listener', code, { amqplib: '2.4.6' })).not.toContain('```');
});

it('prints no example that gives up for a reconnect, which must go on', async () => {
  const reconnect = `import WebSocket from 'ws';
    function connect() { const socket = new WebSocket(process.env.FEED); socket.on('close', () => setTimeout(connect, 1000)); } connect();`;
  expect(await explained('require-backoff', reconnect)).not.toContain('```');
  const [wrong] = codeIn(rulePage('require-backoff'));
  expect(await explained('require-backoff', wrong.slice(6, -3))).toContain('attempt === 5');
});

it("prints the code of Bull's backoff function", async () => {
  const code = `import Queue from 'bull'; const mails = new Queue('mails');
    export const send = () => mails.add({}, { attempts: 5, backoff: { type: 'exponential', delay: 1000 } });`;
  expect(await explained('require-jitter', code, { bull: '4.16.5' })).toContain('(attemptsMade) =>');
});
