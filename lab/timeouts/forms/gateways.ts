/** Proxy middleware and NestJS gRPC stubs. Each proxy form calls its own gateway. */
import { form, mend, readWrite, work, wrongCure, type Form, type Forms } from '../form.ts';
import { CUTS_TRANSFER } from './warnings.ts';

/** The analyser must advise on the proxy alone, so the caller's limit is set, and longer than any trial. */
const GATEWAY = `import express from 'express';
import { once } from 'node:events';
const server = express().use(middleware).listen(0, '127.0.0.1');
await once(server, 'listening');
const gateway = 'http://127.0.0.1:' + server.address().port;
async function send(path, method, body) {
  const reply = await fetch(gateway + path, { method, body, duplex: 'half', signal: AbortSignal.timeout(600 * 600) });
  if (!reply.ok) throw new Error('status ' + reply.status);
  return await reply.text();
}`;

const CALLS = readWrite("return await send('/' + id, 'GET');", "return await send('/' + id, 'POST');");
const DOWNLOAD = work("return await send('/flow/' + id, 'GET');");
const upload = (pieces: number): string =>
  work(`async function* body() { for (let n = 0; n < ${pieces}; n += 1) { yield Buffer.from('.'); await sleep(3 * T / ${pieces}); } }
  return await send('/' + id, 'POST', body());`);
const IDLE_SOCKET = work(`const { default: WebSocket } = await import('ws');
  server.on('upgrade', middleware.upgrade);
  const socket = new WebSocket(gateway + '/' + id, { handshakeTimeout: 600 * 600 });
  await once(socket, 'open');
  await sleep(3 * T);
  return socket.readyState === WebSocket.OPEN ? id : 'closed';`);
/** Succeeds only if the caller is told that the target timed out. */
const ANSWERED = work(`const failure = await Promise.race([send('/' + id, 'GET').catch(String), sleep(3 * T, 'no answer')]);
  if (!failure.includes('status 504')) throw new Error(failure);
  return id;`);

const CREATIONS = {
  'http-proxy-middleware': `import { createProxyMiddleware } from 'http-proxy-middleware';
    const middleware = createProxyMiddleware({ target: url, ws: true, /*OPT*/ });`,
  'express-http-proxy': "import proxy from 'express-http-proxy'; const middleware = proxy(url, { parseReqBody: false, /*OPT*/ });",
} as const;

function proxyForms(name: keyof typeof CREATIONS, wrongOption: string, more: Partial<Form> = {}): Forms {
  const of = (code: string, own: Partial<Form> = {}): Form => form('http', [name, 'express'], [CREATIONS[name], GATEWAY, code], own);
  const answered = of(ANSWERED, { server: 'mute', cures: 'work' });
  return {
    [name]: of(`${CALLS}\n${DOWNLOAD}`, more),
    [`${name}: upload`]: of(upload(12)),
    [`${name}: upload that pauses`]: of(upload(2), { costs: { work: CUTS_TRANSFER } }),
    [`${name}: answers 504`]: answered,
    [`${name}: ${wrongOption}`]: wrongCure(answered, `${wrongOption}: 5000`, 'work'),
  };
}

const STUB = `import 'reflect-metadata';
import { fromJSON } from '@grpc/proto-loader';
import { ClientGrpcProxy } from '@nestjs/microservices';
import { firstValueFrom, timeout } from 'rxjs';
const Item = { fields: { id: { type: 'string', id: 1 } } };
const Items = { methods: { Add: { requestType: 'Item', responseType: 'Item' } } };
const packageDefinition = fromJSON({ nested: { lab: { nested: { Item, Items } } } });
const stub = new ClientGrpcProxy({ url: host + ':' + port, package: 'lab', packageDefinition, /*OPT*/ }).getService('Items');`;

const stub = form(
  'http2',
  ['@nestjs/microservices', '@grpc/proto-loader', 'reflect-metadata', 'rxjs'],
  [STUB, readWrite('return await firstValueFrom(stub.add({ id })/*CODE*/);')],
);

const DESTROY = "on: { proxyRes: (proxyRes, _, response) => proxyRes.on('close', () => proxyRes.complete || response.destroy()) }";

export const gatewayForms: Forms = {
  ...proxyForms('http-proxy-middleware', 'timeout', { cures: 'stall', follow: mend(/Destroy the response/, 'ws: true', DESTROY) }),
  'http-proxy-middleware: idle WebSocket': form(
    'websocket',
    ['http-proxy-middleware', 'express', 'ws'],
    [CREATIONS['http-proxy-middleware'], GATEWAY, IDLE_SOCKET],
  ),
  ...proxyForms('express-http-proxy', 'proxyTimeout'),
  'nest-grpc': stub,
  'nest-grpc: timeout on the client': wrongCure(stub, 'timeout: 5000', 'silent'),
};
