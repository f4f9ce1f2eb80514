import { createServer, type Server, type Socket } from 'node:net';

/** A server on loopback that a proof talks to. */
export interface LocalServer {
  readonly port: number;
  readonly url: string;
  /** Connections so far. */
  readonly connections: () => number;
  /** Ends the open connections, and keeps listening. */
  readonly drop: () => void;
  readonly close: () => void;
}

/** Listens on a free port of 127.0.0.1 and hands each connection over. After `close`, `reopen` listens on that port again. */
export async function listen(serve: (socket: Socket) => void): Promise<LocalServer & { readonly reopen: () => void }> {
  const sockets = new Set<Socket>();
  let connections = 0;
  const server = createServer((socket) => {
    connections += 1;
    sockets.add(socket);
    // A client that gives up resets the connection; that is what is being watched.
    socket.on('error', () => socket.destroy());
    socket.on('close', () => sockets.delete(socket));
    serve(socket);
  });
  const port = await portOf(server);
  const drop = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    port,
    url: `http://127.0.0.1:${port}`,
    connections: () => connections,
    drop,
    close: () => {
      drop();
      server.close();
    },
    reopen: () => void server.listen(port, '127.0.0.1'),
  };
}

export async function portOf(server: Server): Promise<number> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', resolve);
  });
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('the server has no port');
  return address.port;
}

/** A port that nobody listens on, for a moment. */
export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await portOf(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}
