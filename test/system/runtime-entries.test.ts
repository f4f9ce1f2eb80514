import { describe, expect, it } from 'vitest';
import { get, reviewOf, type Files, service } from './support.ts';
import { waitingEntries } from '../support/system-model.ts';

const CALL = get('https://stock.acme.dev', 5000);
const BODY = `{ return await ${CALL}; }`;
const SERVER = `export default { port: 80, async fetch(request) ${BODY} };`;
const ASTRO = { 'package.json': '{ "dependencies": { "astro": "5" } }' };
const ACTIONS = `import { defineAction } from 'astro:actions'; export const server = { cart: { add: defineAction({ handler: async () => ${BODY} }) } };`;

const started = (start: string): Files => ({ 'package.json': JSON.stringify({ scripts: { start } }) });
const worker = (code: string): Files => ({ 'wrangler.toml': 'name = "edge"\nmain = "index.js"', 'bun.lock': '{}', 'index.js': code });

describe('entry points of runtimes and frameworks', () => {
  it.each<[string, string, Files]>([
    ['ALL /a', 'request', { ...ASTRO, 'src/pages/a.ts': `export async function ALL() ${BODY}` }],
    ['defineAction add', 'request', { ...ASTRO, 'src/actions.ts': ACTIONS }],
    ['defineAction add', 'request', { ...ASTRO, 'src/actions/cart.ts': ACTIONS }],
    ['fetch', 'request', { ...started('bun run --preload ./env.ts --hot ./host.ts'), 'host.ts': SERVER }],
    ['fetch', 'request', { ...started('bun host.ts'), 'host.ts': `const app = { fetch: async () => ${BODY} };\nexport default app;` }],
    ['fetch', 'request', { 'package.json': '{}', Dockerfile: 'FROM oven/bun\nCMD ["bun", "host.ts"]', 'host.ts': SERVER }],
    ['fetch', 'request', { 'package.json': '{}', 'bun.lock': '{}', 'src/index.ts': SERVER }],
    ['fetch', 'request', { 'deno.jsonc': '{ "tasks": { "up": { "command": "deno serve --port 80 host.ts" } } }', 'host.ts': SERVER }],
    ['Deno.cron sync', 'cron', { 'main.ts': `Deno.cron('sync', '0 * * * *', async () => ${BODY});` }],
    [
      'Deno.cron sync',
      'cron',
      { 'main.ts': `async function run() ${BODY}\nDeno.cron('sync', { minute: 1 }, { backoffSchedule: [1] }, run);` },
    ],
    ['fetch', 'request', worker(SERVER)],
    ['tail', 'message', worker(`export default { async tail(events) ${BODY} };`)],
    ['fetch', 'request', worker(`async function run() ${BODY}\naddEventListener('fetch', (event) => { event.respondWith(run()); });`)],
    ['fetch', 'request', worker(`self.addEventListener('fetch', (event) => event.respondWith(${CALL}));`)],
    ['scheduled', 'cron', worker(`addEventListener('scheduled', async () => ${BODY});`)],
  ])('lists %s as a %s (%#)', async (name, by, files) => {
    const review = await reviewOf(files);
    expect(review.services.flatMap(({ entryPoints }) => entryPoints)).toMatchObject([{ name, by }]);
    expect(waitingEntries(review)).toMatchObject([{ name, latency: { ms: 5000 } }]);
  });

  it.each<[string, Files]>([
    ['ALL in Next.js', { 'package.json': '{ "dependencies": { "next": "15" } }', 'app/a/route.ts': `export async function ALL() ${BODY}` }],
    ['another defineAction', { ...ASTRO, 'src/actions.ts': ACTIONS.replace('astro:actions', 'flux') }],
    ['a client in a Bun project', { ...started('bun main.ts'), 'bun.lock': '{}', 'main.ts': "import './api';", 'api.ts': SERVER }],
    ['a file that Node runs', { ...started('node index.js'), 'index.js': SERVER }],
    ['a file that Bun builds', { ...started('bun build host.ts'), 'host.ts': SERVER }],
    ['a mock server', { 'package.json': '{ "scripts": { "mock": "bun scripts/host.ts" } }', 'scripts/host.ts': SERVER }],
    ['deno run', { ...started('deno run host.ts'), 'host.ts': SERVER }],
    ['a listener on an object', worker(`new EventTarget().addEventListener('fetch', async () => ${BODY});`)],
    ['a service worker', { ...started('node main.js'), 'main.js': '', 'sw.js': `addEventListener('fetch', async () => ${BODY});` }],
  ])('lists none for %s', async (_, files) => {
    expect(waitingEntries(await reviewOf(files))).toEqual([]);
  });

  it('judges a Deno server beside a front end', async () => {
    const { findings, services } = await reviewOf({
      'package.json': '{ "dependencies": { "react": "19", "react-dom": "19", "vite": "6" } }',
      'deno.json': '{ "tasks": { "start": "deno serve -A host.ts" } }',
      'src/App.tsx': 'export const App = () => <p />;',
      'host.ts': SERVER.replace(CALL, "fetch('https://stock.acme.dev')"),
    });
    expect(findings).toMatchObject([{ rule: 'require-timeout' }]);
    expect(services.flatMap(({ entryPoints }) => entryPoints)).toMatchObject([{ name: 'fetch' }]);
  });
});

describe('a loop that start-up enters', () => {
  const call = `await ${get('https://tides.acme.dev')};`;
  const pause = 'await new Promise((done) => setTimeout(done, 30000));';

  it.each([
    [`while (true) { ${call} ${pause} }`, 1],
    [`for (;;) { try { ${call} } catch { console.log(1); } ${pause} }`, 1],
    [`while (true) { try { ${call} return; } catch { ${pause} } }`, 0],
    [`let up = false; while (!up) { ${call} up = true; ${pause} }`, 0],
    [`while (true) { console.log(1); ${pause} }`, 0],
  ])('%s gives %i entry points', async (loop, expected) => {
    const { services } = await reviewOf(service('tides', `async function watch() { ${loop} }\nwatch();`));
    expect(services.flatMap(({ entryPoints }) => entryPoints)).toHaveLength(expected);
  });
});
