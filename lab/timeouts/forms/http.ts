/** General HTTP clients. */
import { form, mend, readWrite, work, wrongCure, type Form, type Forms } from '../form.ts';
import { CUTS_TRANSFER } from './warnings.ts';

const ITEM = "url + '/items/' + id";
const FLOW = "url + '/flow/' + id";
const AXIOS = "import axios from 'axios';";

const byMethod = (body: (method: string) => string): string => readWrite(body('GET'), body('POST'));
const drain = (stream: string): string => `let text = ''; for await (const chunk of ${stream}) text += Buffer.from(chunk); return text;`;

const FETCHES = byMethod((method) => `const reply = await fetch(${ITEM}, { method: '${method}', /*OPT*/ }); return await reply.json();`);

const sharedOptions = form(
  'http',
  [],
  [
    "const options = { headers: { accept: 'application/json' }, /*OPT*/ };",
    readWrite(`const reply = await fetch(${ITEM}, options); return await reply.json();`),
  ],
);

/** A hook passes on its caller's Request. In `work`, that Request's own signal must still end the call. */
const passedRequest = form(
  'http',
  [],
  [
    "const hooks = new Map([['send', async ({ request }) => { request.headers.set('x-site', 'shop');",
    'return await (await fetch(request, { /*OPT*/ })).json(); }]]);',
    `const send = (id, init) => hooks.values().next().value({ request: new Request(${ITEM}, init) });`,
    readWrite('return await send(id);', "return await send(id, { method: 'POST' });"),
    work("return await send(id, { signal: AbortSignal.abort() }).then(() => 'not aborted', () => id);"),
  ],
  {
    trials: ['silent', 'stall', 'write', 'pause', 'idle', 'work'],
    follow: (source, { text, ms }) =>
      text.includes("combines the Request's own signal")
        ? source.replace(
            'return await (await fetch(request, { /*OPT*/ })).json();',
            `const controller = new AbortController(); const timer = setTimeout(() => controller.abort(), ${ms});
            const signal = AbortSignal.any([request.signal, controller.signal]);
            try { return await (await fetch(request, { signal })).json(); } finally { clearTimeout(timer); }`,
          )
        : source,
  },
);

const axiosStream = form(
  'http',
  ['axios'],
  [AXIOS, work(`const reply = await axios.get(${FLOW}, { responseType: 'stream', /*OPT*/ }); ${drain('reply.data')}`)],
);

const PIPE = "await new Promise((resolve, reject) => reply.data.pipe(file).on('finish', resolve).on('error', reject));";
const axiosPipe = form(
  'http',
  ['axios'],
  [
    AXIOS,
    `import { Writable } from 'node:stream'; import { pipeline } from 'node:stream/promises';
    async function save(address) {
      let text = '';
      const file = new Writable({ write(chunk, _, done) { text += chunk; done(); } });
      const reply = await axios.get(address, { responseType: 'stream', /*OPT*/ });
      ${PIPE}
      return text;
    }
    export async function read(id) { return await save(${ITEM}); }`,
    work(`return await save(${FLOW});`),
  ],
  { cures: 'stall', follow: mend(/with `pipeline`/, PIPE, 'await pipeline(reply.data, file);') },
);

export const got: Form = form(
  'http',
  ['got'],
  ["import got from 'got';", readWrite(`return await got(${ITEM}).json();`, `return await got.post(${ITEM}).json();`)],
);

export const httpForms: Forms = {
  fetch: form('http', [], [FETCHES]),
  // Its edit writes the duration that the finding starts from.
  'fetch-long-job': form('http', [], [FETCHES.replaceAll(ITEM, `${ITEM} + '/run'`)], { trials: ['silent', 'stall', 'write', 'burst'] }),
  'fetch-file': form(
    'http',
    [],
    [
      "async function downloadFile(id) { const reply = await fetch(url + '/files/' + id, { /*OPT*/ }); return Buffer.from(await reply.arrayBuffer()); }",
      'export const read = async (id) => String(await downloadFile(id));',
    ],
  ),
  'fetch-shared-options': sharedOptions,
  'fetch-shared-options: one signal': wrongCure(sharedOptions, 'signal: AbortSignal.timeout(5000)', 'idle'),
  'fetch-stream': form('http', [], [work(`const reply = await fetch(${FLOW}); ${drain('reply.body')}`)], {
    follow: (source, { text, ms }) =>
      /headers|clear/.test(text)
        ? source
            .replace('const reply', `const controller = new AbortController(), timer = setTimeout(() => controller.abort(), ${ms}); $&`)
            .replace(FLOW, '$&, { signal: controller.signal }).finally(() => clearTimeout(timer)')
        : source,
  }),
  'fetch-request': passedRequest,
  'fetch-request: timeout alone': wrongCure(passedRequest, 'signal: AbortSignal.timeout(5000)', 'work'),
  'fetch-retried': form(
    'http',
    [],
    [
      `async function send(id, method) {
      for (let attempt = 1; ; attempt++) {
        try { return await (await fetch(${ITEM}, { method })).json(); } catch (error) { if (attempt === 2) throw error; }
      }
    }`,
      byMethod((method) => `return await send(id, '${method}');`),
    ],
    { costs: { write: /be sent again by the retry/ } },
  ),
  axios: form(
    'http',
    ['axios'],
    [AXIOS, readWrite(`return (await axios.get(${ITEM})).data;`, "return (await axios.post(url + '/items', { id })).data;")],
  ),
  'axios-instance': form(
    'http',
    ['axios'],
    [
      AXIOS,
      'const api = axios.create({ baseURL: url });',
      readWrite("return (await api.get('/items/' + id)).data;", "return (await api.post('/items', { id })).data;"),
    ],
  ),
  'axios-stream': axiosStream,
  'axios-stream: fetch adapter': {
    ...axiosStream,
    source: axiosStream.source.replace('responseType', "adapter: 'fetch', $&"),
    costs: { work: CUTS_TRANSFER },
  },
  'axios-pipe': axiosPipe,
  'axios-pipe: timeout alone': wrongCure(axiosPipe, 'timeout: 5000', 'stall'),
  request: form(
    'http',
    ['request'],
    [
      "import request from 'request';",
      byMethod(
        (method) => `return await new Promise((resolve, reject) => {
      request.${method.toLowerCase()}({ url: ${ITEM}, json: true }, (error, reply, body) => (error ? reject(error) : resolve(body)));
    });`,
      ),
    ],
  ),
  'node-http': form(
    'http',
    [],
    [
      "import http from 'node:http';",
      byMethod(
        (method) => `return await new Promise((resolve, reject) => {
      const request = http.request(${ITEM}, { method: '${method}' }, (reply) => {
        let text = ''; reply.on('data', (chunk) => (text += chunk)); reply.on('end', () => resolve(text));
      });
      request.on('error', reject); request.end();
    });`,
      ),
    ],
  ),
  'node-fetch': form('http', ['node-fetch'], ["import fetch from 'node-fetch';", FETCHES]),
  'node-fetch-2': form('http', ['node-fetch-2'], ["import fetch from 'node-fetch';", FETCHES]),
  got,
};

const LIKE_FETCH = ['cross-fetch', 'isomorphic-fetch', 'isomorphic-unfetch', 'make-fetch-happen', 'node-fetch-native'] as const;

export const otherHttpForms: Forms = {
  ...Object.fromEntries(LIKE_FETCH.map((name) => [name, form('http', [name], [`import fetch from '${name}';`, FETCHES])])),
  undici: form('http', ['undici'], ["import { fetch } from 'undici';", FETCHES]),
  'whatwg-node-fetch': form('http', ['@whatwg-node/fetch'], ["import { fetch } from '@whatwg-node/fetch';", FETCHES]),
  'fetch-retry': form(
    'http',
    ['fetch-retry'],
    ["import withRetry from 'fetch-retry'; const fetch = withRetry(globalThis.fetch);", FETCHES],
  ),
  'got-11': { ...got, packages: ['got-11'] },
  'axios-0': form('http', ['axios-0'], [AXIOS, byMethod((method) => `return (await axios.${method.toLowerCase()}(${ITEM})).data;`)]),
  'node-http2': form(
    'http2',
    [],
    [
      "import http2 from 'node:http2'; import { text } from 'node:stream/consumers';",
      "const session = http2.connect(url); session.on('error', console.error);",
      readWrite("const request = session.request({ ':path': '/', ':method': 'POST' }); request.end(id); return await text(request);"),
    ],
  ),
  // The origin refuses each upgrade, so one failure emits both events.
  'ws-two-listeners': form(
    'http',
    ['ws'],
    [
      `import WebSocket from 'ws';
    let dials = 0, timer;
    function connect() {
      const socket = new WebSocket(url);
      socket.on('error', () => { dials += 1; setTimeout(connect, 500); });
      socket.on('close', () => { setTimeout(connect, 500); });
    }`,
      work(
        "connect(); for (let i = 0; i < 100 && dials < 40; i++) await sleep(50); connect = () => {}; return dials < 40 ? id : 'a storm';",
      ),
    ],
    {
      rule: 'require-backoff',
      cures: 'work',
      follow: (source, { text }) =>
        text.includes('one pending timer') ? source.replaceAll('setTimeout(', 'clearTimeout(timer); timer = $&') : source,
    },
  ),
};
