import { connect, type Socket } from 'node:net';
import { listen, type LocalServer } from './listen.ts';

export interface MutingProxy extends LocalServer {
  /** From here on nothing that the server says comes through, on old connections and new ones. */
  readonly mute: () => void;
}

/** What falls silent: the whole server, or only the first connection that sends something after `mute()`. */
export type Muted = 'server' | 'connection';

/** Stands before a real server, and lets it fall silent after the handshake. */
export async function muting(port: number, muted: Muted = 'server'): Promise<MutingProxy> {
  let isAsked = false;
  let first: Socket | undefined;
  const proxy = await listen((client) => {
    const server = connect(port, '127.0.0.1');
    const isMute = (): boolean => (muted === 'server' ? isAsked : first === client);
    client.on('data', (chunk) => {
      if (isAsked) first ??= client;
      if (!isMute()) server.write(chunk);
    });
    server.on('data', (chunk) => {
      if (!isMute()) client.write(chunk);
    });
    server.on('error', () => client.destroy());
    server.on('close', () => {
      if (!isMute()) client.destroy();
    });
    client.on('close', () => server.destroy());
  });
  const mute = (): void => {
    isAsked = true;
  };
  return { ...proxy, mute };
}
