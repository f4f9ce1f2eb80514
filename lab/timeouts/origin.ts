/** The stand-in for an HTTP or gRPC peer. It answers each request with the id that it finds there. */
import { randomBytes } from 'node:crypto';
import http from 'node:http';
import http2 from 'node:http2';
import type { Writable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { portOf } from '../servers/listen.ts';
import { silent } from '../servers/misbehaving.ts';
import type { Form } from './form.ts';

export const ID_PREFIX = 'labid';
const ID = /labid[0-9a-f]{64}/;
const PIECES = 12;

/** Long, so that a reply that trickles does not end within a trial. */
export function newId(): string {
  return ID_PREFIX + randomBytes(32).toString('hex');
}

/** Returns its port. A path with `flow/` gets a body that keeps arriving for three timeouts. */
export async function startOrigin({ server, reply }: Form, timeoutMs: number): Promise<number> {
  if (server === 'mute') return (await silent()).port;
  type Request = http.IncomingMessage | http2.Http2ServerRequest;
  type Response = Writable & { setHeader(name: string, value: string): unknown; addTrailers(trailers: Record<string, string>): void };

  const answer = async (request: Request, response: Response): Promise<void> => {
    const { url = '', method = '', headers } = request;
    const sent = await buffer(request);
    const id = ID.exec(url + sent.toString())?.[0] ?? '';
    if (headers['content-type'] === 'application/grpc') {
      response.setHeader('content-type', 'application/grpc');
      response.addTrailers({ 'grpc-status': '0' });
      response.end(sent);
    } else if (url.includes('flow/')) {
      response.setHeader('content-type', 'text/plain');
      for (let piece = 0; piece < PIECES; piece += 1) {
        response.write('.');
        await sleep((3 * timeoutMs) / PIECES);
      }
      response.end(id);
    } else {
      const body = (await reply?.(id, { url, method, headers, body: sent.toString() })) ?? { ok: true, id };
      response.setHeader('content-type', typeof body === 'string' ? 'text/xml' : 'application/json');
      // The clients of S3 and Elasticsearch insist on these.
      response.setHeader('etag', '"1"');
      response.setHeader('x-elastic-product', 'Elasticsearch');
      response.end(typeof body === 'string' ? body : JSON.stringify(body));
    }
  };
  const serve = (request: Request, response: Response): void => void answer(request, response).catch(() => response.destroy());
  return portOf(server === 'http2' ? http2.createServer(serve) : http.createServer({ keepAliveTimeout: 600_000 }, serve));
}
