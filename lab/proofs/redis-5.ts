/* fallacies-ignore-file require-lock-owner-check -- A proof frees its lock the plain way: it shows what the command does, and nobody else takes it. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { proof, type LockProof, type MakeCall, type Proof } from '../harness/proof.ts';

interface Client {
  connect(): Promise<unknown>;
  get(key: string): Promise<unknown>;
  set(...given: readonly unknown[]): Promise<unknown>;
  del(key: string): Promise<unknown>;
  on(event: 'error' | 'reconnecting', listener: () => void): void;
}
interface Redis {
  readonly createClient: (options: object) => Client;
}

async function connect({ createClient }: Redis, port: number, { socket, ...others }: { readonly socket?: object }): Promise<Client> {
  const client = createClient({ socket: { host: '127.0.0.1', port, ...socket }, ...others });
  client.on('error', () => undefined);
  await client.connect();
  return client;
}

const setNx: LockProof<Redis, Readonly<Record<string, never>>> = {
  server: 'redis',
  take: async ({ lib, port, resource, ttl }) => {
    const client = await connect(lib, port, {});
    const isMine = await client.set(resource, 'mine', { PX: ttl, NX: true });
    return isMine === 'OK' ? { release: () => client.del(resource) } : undefined;
  },
};

function counted(fail: () => unknown): void {
  try {
    fail();
  } catch {
    // It counts, and throws.
  }
}

/** A port that refuses connections, because the proof has just closed it. */
async function closedPort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

const unansweredGet: MakeCall<Redis, unknown> = async ({ lib, port, options, mute }) => {
  const client = await connect(lib, port, options);
  await client.get('key');
  mute();
  // A service keeps sending, and each write restarts the socket's idle timer.
  // fallacies-ignore-next-line no-swallowed-remote-error -- Only the call below is measured.
  setInterval(() => void client.get('other').catch(() => undefined), 100).unref();
  return client.get('key');
};

/** Versions 4 and 5 are called alike. */
export const redis: Pick<Proof<Redis>, 'install' | 'deadlines' | 'retries' | 'locks'> = {
  install: 'redis',
  deadlines: {
    command: {
      server: 'redis',
      call: unansweredGet,
      options: {
        'socket.connectTimeout': 500,
        'socket.socketTimeout': 500,
        'commandOptions.timeout': 500,
      },
    },
  },
  retries: {
    reconnect: {
      // Nobody listens at the port: version 5 waits for ever for a server that closes during the handshake. Counted is the announcements.
      run: async ({ lib, fail }) => {
        const client = lib.createClient({ socket: { host: '127.0.0.1', port: await closedPort() } });
        client.on('error', () => undefined);
        client.on('reconnecting', () => counted(fail));
        client.connect().catch(() => undefined);
        return new Promise(() => undefined);
      },
    },
  },
  locks: { 'set-nx': setNx },
};

export default proof<Redis>({
  ...redis,
  versions: ['6.4.0', '6.3.1', '5.9.0'],
  deadlines: {
    ...redis.deadlines,
    inFlight: {
      server: 'redis',
      versions: '>=6.4.0',
      patience: 8000,
      call: (call) =>
        unansweredGet({
          ...call,
          options: { commandOptions: { rejectInFlight: true, ...(call.value !== undefined && { timeout: call.value }) } },
        }),
      options: { 'commandOptions.timeout': 500 },
    },
  },
});
