import { expect, it } from 'vitest';
import { reported } from '../../support/reported.ts';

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
