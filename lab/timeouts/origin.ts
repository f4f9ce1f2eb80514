/** The stand-in for an HTTP or gRPC peer. It answers each request with the id that it finds there. */
import { createHash, randomBytes } from 'node:crypto';
import http from 'node:http';
import http2 from 'node:http2';
import type { Duplex, Writable } from 'node:stream';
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

/** Completes the WebSocket handshake of RFC 6455, and then sends nothing. */
function acceptUpgrade({ headers }: http.IncomingMessage, socket: Duplex): void {
  const accept = createHash('sha1')
    .update(`${headers['sec-websocket-key'] ?? ''}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`)
    .digest('base64');
  socket.on('error', () => socket.destroy());
  socket.write(`HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`);
}

/** Returns its port. A path with `flow/` gets a body that keeps arriving for three timeouts. */
export async function startOrigin({ server, reply }: Form, timeoutMs: number): Promise<number> {
  if (server === 'mute') return (await silent()).port;
  if (server === 'websocket') return portOf(http.createServer().on('upgrade', acceptUpgrade));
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
