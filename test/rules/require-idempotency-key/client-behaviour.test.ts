import { expect, it } from 'vitest';
import { analyse } from '../../../src/engine/analyse.ts';
import { reported } from '../../support/reported.ts';
import { scratch } from '../../support/scratch.ts';

const retry = (call: string) => `for (let n = 0; n < 3; n++) { try { return await ${call}; } catch (error) { if (n === 2) throw error; } }`;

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
