import { expect, it } from 'vitest';
import { checkJson } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PLAIN = 'plain';
const BODY = 'not seen to be read whole';
const METHOD = 'its own method';
const UNFOLLOWED = 'could not be followed to a handler';
const CAUSE = 'reads `error.cause`';
const JOB = 'if a healthy call can take longer';

const GET = "fetch('https://depot.example.com/items')";
const POSTER = "const address = new URL('/posters/generate', process.env.ART);";
const read = (argument: string) => `return c.json(await (await fetch(${argument})).json());`;
const caught = (handler: string) => `try { ${read('process.env.ART')} } catch (error) { ${handler} }`;

/** The reason that the edit needs `--unsafe`, in a route. */
async function reasonFor(body: string, manifest: object = {}): Promise<string> {
  const root = scratch({
    'package.json': JSON.stringify({ dependencies: { hono: '4.6.0' }, ...manifest }),
    'a.js': `import { Hono } from 'hono'; import { relay, state } from 'kit'; export const app = new Hono();
      app.get('/', async (c) => { ${body} });`,
  });
  const [finding] = (await checkJson(root, '--rule', 'require-timeout')).findings;
  return finding?.suggestion ? PLAIN : (finding?.unsafeSuggestion?.reason ?? finding?.fix ?? 'no finding');
}

it.each([
  [PLAIN, `const reply = await ${GET}; if (!reply.ok) throw new Error(reply.statusText); return c.json(await reply.json());`],
  [PLAIN, `await ${GET}; return c.text('up');`],
  [PLAIN, `const { status, headers } = await ${GET}; return c.json([status, headers.get('etag')]);`],
  [PLAIN, `const reply = await ${GET}; await reply.body?.cancel(); return c.json(reply.ok);`],
  [PLAIN, `return c.json(await ${GET}.then((reply) => reply.json()));`],
  [PLAIN, `return c.json(await ${GET}.then(() => 'up'));`],
  ['may hide a timeout', `const reply = await ${GET}.catch(() => null); return c.json(await reply?.json());`],
  [PLAIN, `const load = () => ${GET}; return c.json(await (await load()).json());`],
  [PLAIN, `const all = await Promise.all([1, 2].map(() => ${GET})); return c.json(await Promise.all(all.map((one) => one.json())));`],
  [BODY, `return ${GET};`],
  [BODY, `return await ${GET}.catch(() => c.text('down'));`],
  [BODY, `return ${GET}.then((reply) => reply);`],
  [BODY, `return ${GET}.then(relay);`],
  [BODY, `return (await ${GET}).clone();`],
  [BODY, `const load = () => ${GET}; return load();`],
  [BODY, `return (async () => ${GET})();`],
  [BODY, `async function* parts() { yield await ${GET}; } return relay(parts());`],
  [BODY, `relay(() => ${GET});`],
  [BODY, `const reply = await ${GET}; if (!reply.ok) return c.text(await reply.text()); return relay(reply);`],
  [BODY, `state.reply = await ${GET};`],
  [BODY, `relay({ reply: await ${GET} });`],
  [BODY, `const [first] = await Promise.all([${GET}]); return first;`],
  [PLAIN, read("new URL('/posters', process.env.ART)")],
  [PLAIN, read("new URL('/posters', process.env.ART).toString()")],
  [PLAIN, read("new URL('/posters', process.env.ART).href")],
  [PLAIN, read('process.env.ART')],
  [PLAIN, read('state.url')],
  [PLAIN, read("c.req.raw, { method: 'GET' }")],
  [METHOD, read("new Request('https://depot.example.com/orders', { method: 'POST' })")],
  [METHOD, read('c.req.raw')],
  [JOB, `${POSTER} ${read('address')}`],
  [JOB, `${POSTER} ${read('address.toString()')}`],
  [JOB, `${POSTER} ${read('address.href')}`],
  [JOB, `${POSTER} ${read('String(address)')}`],
  [CAUSE, caught('return c.text(error.cause.code);')],
  [CAUSE, caught('if (error.response) return c.text(error.cause.code);')],
  [PLAIN, caught('return c.text(error.cause?.code, 502);')],
  [PLAIN, caught('return c.text(error.code, 502);')],
  [PLAIN, caught("return c.text(error instanceof Error ? error.message : 'down', 502);")],
  [UNFOLLOWED, caught("if (error.name === 'AbortError') return; return c.text('down');")],
  [UNFOLLOWED, caught("if (error.code === 'ECONNREFUSED') throw error; return c.text('allowed');")],
  [UNFOLLOWED, caught("switch (error.code) { case 'ECONNREFUSED': return c.text('down'); }")],
  [UNFOLLOWED, caught("if (error instanceof TypeError) return c.text('down');")],
  [UNFOLLOWED, caught("if (state.isOutage(error)) return c.text('down');")],
  [UNFOLLOWED, caught("const answer = (one) => (one.code === 'ECONNREFUSED' ? 'down' : 'gone'); return c.text(answer(error));")],
])('%s: %s', async (expected, body) => {
  expect(await reasonFor(body)).toContain(expected);
});

it.each([
  ['may lack', undefined],
  ['may lack', '>=14'],
  [PLAIN, '>=20'],
])('%s: JavaScript with the types of Node 14, on Node %s', async (expected, node) => {
  const manifest = { engines: { node }, devDependencies: { '@types/node': '^14.18.0' } };
  expect(await reasonFor(read('process.env.ART'), manifest)).toContain(expected);
});
