import { once } from 'node:events';
import { connect, type AddressInfo } from 'node:net';
import { proof, soon, type Call, type Class, type Fn } from '../harness/proof.ts';

interface Client {
  readonly neonConfig: object;
  readonly connect: Fn;
  readonly query: Fn;
  on(event: 'error', listener: () => void): void;
}
export interface Library {
  readonly neon: (url: string, options?: object) => { readonly query: Fn };
  readonly neonConfig: { fetchEndpoint: (host: string, port: string) => string; fetchFunction: unknown };
  readonly Client: Class<Client>;
}
interface WebSocket {
  send(data: Buffer): void;
  close(): void;
  on(event: 'message' | 'close', listener: (data: Buffer) => void): void;
}
interface WebSocketServer extends NodeJS.EventEmitter {
  address(): AddressInfo;
}
export interface Others {
  readonly ws: { readonly WebSocket: unknown; readonly WebSocketServer: Class<WebSocketServer> };
}

export function overHttp({ neon, neonConfig }: Library, port: number): ReturnType<Library['neon']> {
  neonConfig.fetchEndpoint = (host, at) => `http://${host}:${at}/sql`;
  return neon(`postgres://user:secret@127.0.0.1:${port}/db`);
}

/** The setting holds for the whole process. A query reads it when `then` is called, so the other trials never see it. */
function withFetch({ neonConfig }: Library, fetchFunction: unknown, query: () => PromiseLike<unknown>): PromiseLike<unknown> {
  neonConfig.fetchFunction = fetchFunction;
  const sent = query().then((rows) => rows);
  neonConfig.fetchFunction = undefined;
  return sent;
}

/** Starts a relay from WebSocket to TCP, in place of Neon's proxy, and returns the settings that make a client use it. */
export async function relayTo(port: number, ws: Others['ws']): Promise<object> {
  const relay = new ws.WebSocketServer({ host: '127.0.0.1', port: 0 });
  relay.on('connection', (socket: WebSocket) => {
    const upstream = connect(port, '127.0.0.1').on('error', () => undefined);
    upstream.on('data', (data: Buffer) => socket.send(data)).on('close', () => socket.close());
    socket.on('message', (data) => upstream.write(data));
    socket.on('close', () => upstream.end());
  });
  await once(relay, 'listening');
  const address = `127.0.0.1:${relay.address().port}`;
  return { webSocketConstructor: ws.WebSocket, wsProxy: () => address, useSecureWebSocket: false, pipelineConnect: false };
}

async function overWebSocket({ lib, others: { ws }, port, options }: Call<Library, Others>): Promise<Client> {
  const client = new lib.Client({ host: '127.0.0.1', user: 'postgres', database: 'postgres', ...options });
  Object.assign(client.neonConfig, await relayTo(port, ws));
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

export default proof<Library, Others>({
  install: '@neondatabase/serverless',
  versions: ['1.2.2'],
  with: { ws: '8.23.4' },
  deadlines: {
    http: {
      call: ({ lib, port, options }) => overHttp(lib, port).query('SELECT 1', [], options),
      options: {
        'fetchOptions.signal': soon,
        fetchFunction: {
          value: () => (url: string, init: RequestInit) => fetch(url, { ...init, signal: AbortSignal.timeout(500) }),
          via: ({ lib, port, value }) => withFetch(lib, value, () => overHttp(lib, port).query('SELECT 1')),
        },
      },
    },
    query: {
      server: 'postgres',
      call: async (call) => {
        const client = await overWebSocket(call);
        call.mute();
        return client.query('SELECT 1');
      },
      slow: async (call) => (await overWebSocket(call)).query('SELECT pg_sleep(30)'),
      options: { query_timeout: 500, statement_timeout: 500, connectionTimeoutMillis: 500 },
    },
  },
  single: 'call',
});
