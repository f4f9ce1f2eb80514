import { describe, expect, it } from 'vitest';
import { messages, saying } from '../../support/rules/messages.ts';
import { findingsOf } from '../../support/run-case.ts';

describe('a send that is left running', () => {
  const SEND = "fetch('https://depot.acme.dev/parcels', { method: 'POST' })";
  const onWorkers = (body: string) =>
    messages('no-floating-publish', `export default { async fetch(request, env, ctx) { ${body}; return new Response(); } };`, {
      wrangler: '4.0.0',
    });

  it('is handed to the platform if that can keep it running', async () => {
    expect(await onWorkers(`void ${SEND}`)).toEqual(saying('pass its promise to `ctx.waitUntil()`'));
    expect(await onWorkers(`ctx.waitUntil(${SEND})`)).toEqual([]);
  });

  it('is warned of a timer only if it is in one', async () => {
    expect(await onWorkers(`setTimeout(() => ${SEND}, 10)`)).toEqual(saying('The timer may never fire'));
    expect(await onWorkers(`void ${SEND}`)).toEqual([expect.not.stringContaining('timer')]);
  });

  async function inFiles(files: Record<string, string>, dependencies = {}) {
    const all = new Map([['package.json', JSON.stringify({ dependencies })], ...Object.entries(files)]);
    return (await findingsOf(all, { rules: ['no-floating-publish'] })).map(({ message }) => message);
  }

  it.each([
    ['14.2.0', `export async function POST() { void ${SEND}; }`, 'Await it before answering'],
    ['15.1.0', `export async function POST() { void ${SEND}; }`, 'pass its promise to `after()`'],
    ['15.1.0', "import { ship } from '../../ship'; export async function POST() { ship(); }", 'Await it before answering'],
  ])("is not handed to Netlify's context by a route of Next.js %s: %s", async (next, route, advice) => {
    const files = { 'netlify.toml': '', 'app/ship/route.ts': route, 'ship.ts': `export function ship() { void ${SEND}; }` };
    expect(await inFiles(files, { next })).toEqual(saying(advice));
  });

  it.each(['server/loans.ts', 'app/server/loans.ts'])('is not handed to after() in the router %s, which pages/api serves', async (path) => {
    const files = {
      'vercel.json': '{}',
      [path]: `import { initTRPC } from '@trpc/server'; const t = initTRPC.create();
        export const loans = t.router({ lend: t.procedure.mutation(async () => { void ${SEND}; }) });`,
      'pages/api/[trpc].ts': `import { createNextApiHandler } from '@trpc/server/adapters/next'; import { loans } from '../../${path}';
        export default createNextApiHandler({ router: loans });`,
    };
    expect(await inFiles(files, { next: '16.1.6', '@trpc/server': '11.0.0' })).toEqual(saying('pass its promise to `waitUntil()`'));
  });

  it('is handed to after() in a server action outside app/', async () => {
    const files = { 'vercel.json': '{}', 'actions/ship.ts': `'use server'; export async function ship() { void ${SEND}; }` };
    expect(await inFiles(files, { next: '16.1.6' })).toEqual(saying('pass its promise to `after()`'));
  });

  it('is not handed to after() in a server action that pages/api calls', async () => {
    const files = {
      'vercel.json': '{}',
      'actions/ship.ts': `'use server'; export async function ship() { void ${SEND}; }`,
      'pages/api/ship.ts': "import { ship } from '../../actions/ship'; export default async (req, res) => { await ship(); res.end(); };",
    };
    expect(await inFiles(files, { next: '16.1.6' })).toEqual(saying('pass its promise to `waitUntil()`'));
  });

  it("is not handed to a Worker's ctx by a framework's route", async () => {
    const inHono = (body: string) =>
      inFiles({
        'wrangler.toml': 'main = "src/main.ts"',
        'src/main.ts': `import { Hono } from 'hono'; import { waitUntil } from 'cloudflare:workers'; const app = new Hono();
          app.post('/', (c) => { ${body}; return c.text('ok'); }); export default app;`,
      });
    expect(await inHono(`void ${SEND}`)).toEqual(saying('pass its promise to `waitUntil()` from `cloudflare:workers`'));
    expect(await inHono(`waitUntil(${SEND})`)).toEqual([]);
    const route = { 'wrangler.toml': '', 'app/ship/route.ts': `export async function POST() { void ${SEND}; }` };
    expect(await inFiles(route, { next: '14.2.0' })).toEqual(saying('Await it before answering'));
  });

  it('is made a native promise on Supabase', async () => {
    const onSupabase = (wrap: (query: string) => string) =>
      inFiles({
        'supabase/functions/log/index.ts': `import { createClient } from 'npm:@supabase/supabase-js@2'; const db = createClient(url, key);
          Deno.serve(async () => { ${wrap("db.from('log').insert({})")}; return new Response(); });`,
      });
    expect(await onSupabase((query) => `void ${query}`)).toEqual(saying('`EdgeRuntime.waitUntil()`, wrapped in `Promise.resolve()`'));
    expect(await onSupabase((query) => `EdgeRuntime.waitUntil(Promise.resolve(${query}))`)).toEqual([]);
  });

  it('is awaited on other platforms', async () => {
    const code = `import { onCall } from 'firebase-functions/v2/https'; export const ship = onCall(async () => { void ${SEND}; });`;
    expect(await messages('no-floating-publish', code, { 'firebase-functions': '6.0.0' })).toEqual(saying('Await it before answering'));
  });
});
