/** Code that does not expect the error that a timeout adds. It is mended only if a caution asks for that. */
import { form, mend, readWrite, type Form, type Forms } from '../form.ts';
import { ENDS_PROCESS } from './warnings.ts';

const ITEM = "url + '/items/' + id";

function request(body: string, follow: NonNullable<Form['follow']>): Form {
  const imports = "import request from 'request'; import { PassThrough } from 'node:stream';";
  return form('http', ['request'], [imports, readWrite(`return await new Promise((resolve, reject) => { ${body} });`)], {
    follow,
    trials: ['silent', 'pause'],
  });
}

const UNHANDLED = new RegExp(`${ENDS_PROCESS.source}|check that it has one|\`error\` listener`);
const GET = `request.get({ url: ${ITEM}, /*OPT*/ }`;
const COLLECT = ".on('data', (chunk) => resolve(String(chunk)));";

export const errorForms: Forms = {
  'fetch-json-fallback': form(
    'http',
    [],
    [
      readWrite(`const reply = await fetch(${ITEM}); const body = await reply.json().catch(() => ({}));
      if (!reply.ok) throw new Error(body.message); return body;`),
    ],
    { follow: mend(/fallback/, '() => ({})', "(error) => { if (error.name !== 'SyntaxError') throw error; return {}; }") },
  ),
  'fetch-stored-promise': form(
    'http',
    [],
    [
      'let settings;',
      `export async function read(id) {
      settings ??= fetch(url + '/settings').then((reply) => reply.json());
      return [await settings, id];
    }`,
    ],
    {
      trials: ['coldStart'],
      follow: mend(/later calls do not reuse the failure/, 'reply.json())', '$&.catch((error) => { settings = undefined; throw error; })'),
    },
  ),
  'fetch-selective-catch': form(
    'http',
    [],
    [
      `async function notify(id) {
      try { await (await fetch(${ITEM})).text(); } catch (error) { if (error instanceof TypeError) return; throw error; }
    }`,
      'export async function write(id) { void notify(id); return id; }',
    ],
    { follow: mend(ENDS_PROCESS, 'instanceof TypeError', "$& || error.name === 'TimeoutError'") },
  ),
  'request-ignored-error': request(
    `${GET}, (error, reply) => { resolve(reply.body); });`,
    mend(/reads the reply/, 'resolve(', 'if (!reply) reject(error); else $&'),
  ),
  'request-events': request(`${GET})${COLLECT}`, mend(UNHANDLED, COLLECT, ".on('error', reject)$&")),
  'request-pipe': request(`${GET}).pipe(new PassThrough())${COLLECT}`, mend(UNHANDLED, '.pipe(', ".on('error', reject)$&")),
};
