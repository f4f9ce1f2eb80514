import { expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { reported } from '../../support/reported.ts';
import { scratch } from '../../support/scratch.ts';

const retry = (call: string) => `for (let n = 0; n < 3; n++) { try { return await ${call}; } catch (error) { if (n === 2) throw error; } }`;
const INVOKE = 'const response = await lambda.send(new InvokeCommand(input)); if (response.StatusCode === 202) return response;';

it.each([
  ['nothing', INVOKE],
  ['finding', `try { ${INVOKE} } catch (error) { console.warn(error); }`],
])('gives %s for a loop around %s', async (result, attempt) => {
  const source = `import { InvokeCommand, LambdaClient } from '@aws-sdk/client-lambda'; const lambda = new LambdaClient({});
    export async function invoke(input) { for (let retries = 0; retries < 5; retries++) { ${attempt} console.warn('Failed'); } throw new Error('failed'); }`;
  expect(await reported('require-backoff', source)).toBe(result);
});

it.each([
  ['nothing', 'crm', 'console.error(error);'],
  ['finding', 'other', 'console.error(error);'],
  ['finding', 'crm', 'if (error.status === 401) console.error(error);'],
])('gives %s for an empty catch if the interceptor of %s runs %s', async (result, client, log) => {
  const source = `import axios from 'axios'; const crm = axios.create({ baseURL: process.env.CRM }), other = axios.create({});
    ${client}.interceptors.response.use((response) => response, (error) => { ${log} throw error; });
    export async function save(contact) { try { await crm.post('/contacts', contact); } catch {} }`;
  expect(await reported('no-swallowed-remote-error', source)).toBe(result);
});

it.each([
  ['hotspot', 'row'],
  ['finding', '{ text: row.text }'],
])('gives %s for a retried POST of %s', async (result, body) => {
  const source = `import { PrismaClient } from '@prisma/client'; import axios from 'axios'; const db = new PrismaClient();
    export async function notify(id) { const row = await db.note.findUnique({ where: { id } }); ${retry(`axios.post('https://a.acme.dev/messages', ${body})`)} }`;
  expect(await reported('require-idempotency-key', source)).toBe(result);
});

it('advises no key for a library that takes none', async () => {
  const root = scratch({
    'src/index.ts': `import nodemailer from 'nodemailer'; const smtp = nodemailer.createTransport({ host: process.env.SMTP });
      export async function welcome(to) { ${retry('smtp.sendMail({ to })')} }`,
  });
  const { findings } = await analyse({ root, contexts: ['server'], rules: ['require-idempotency-key'] });
  expect(findings[0]?.message).toMatch(/SMTP takes no idempotency key/);
});
