/** Servers that speak just enough of a protocol to answer one kind of call. They end with the process. */
import http from 'node:http';
import http2 from 'node:http2';
import { listen, portOf } from '../servers/listen.ts';
import type { ServerName } from './case.ts';

export interface Upstream {
  readonly port: number;
  /** Requests received so far, where the server counts them. */
  readonly requests?: () => number;
}

const JSON_REPLY = JSON.stringify({ data: {}, resource: 'payment', id: 'tr_1234567890' });
const S3_REPLY = '<Result><UploadId>1</UploadId></Result>';
const NEON_REPLY = JSON.stringify({ fields: [], rows: [] });
const LIBSQL_REPLY = JSON.stringify({
  results: [
    { type: 'ok', response: { type: 'execute', result: { cols: [], rows: [], affected_row_count: 0 } } },
    { type: 'ok', response: { type: 'close' } },
  ],
});
/** By the start of the path. */
const REPLIES = [
  ['/bucket/', S3_REPLY],
  ['/sql', NEON_REPLY],
  ['/v2/pipeline', LIBSQL_REPLY],
] as const;
/** An empty message in a gRPC frame. */
const GRPC_REPLY = Buffer.alloc(5);

/** Starts the stand-in for a protocol. */
export async function startStandIn(name: ServerName): Promise<Upstream> {
  if (name === 'kafka') return listen((socket) => socket.on('data', (chunk: Buffer) => socket.write(kafkaReply(chunk))));
  let requests = 0;
  const answer = (
    request: http.IncomingMessage | http2.Http2ServerRequest,
    response: http.ServerResponse | http2.Http2ServerResponse,
  ): void => {
    requests += 1;
    request.on('error', () => request.destroy());
    request.on('end', () => {
      response.setHeader('content-type', name === 'grpc' ? 'application/grpc' : 'application/json');
      response.setHeader('etag', '"1"');
      if (name === 'grpc') response.addTrailers({ 'grpc-status': '0' });
      const text = REPLIES.find(([path]) => request.url?.startsWith(path) === true)?.[1] ?? JSON_REPLY;
      response.end(name === 'grpc' ? GRPC_REPLY : text);
    });
    request.resume();
  };
  const server = name === 'http' ? http.createServer({ keepAliveTimeout: 120_000 }, answer) : http2.createServer(answer);
  return { port: await portOf(server), requests: () => requests };
}

/** The reply to ApiVersions v2: size, correlation id, and zeros for no error, no APIs and no throttling. */
function kafkaReply(request: Buffer): Buffer {
  const reply = Buffer.alloc(18);
  reply.writeInt32BE(reply.length - 4);
  request.copy(reply, 4, 8, 12);
  return reply;
}
