/** A TCP proxy that stands for the network between one process and its server. */
import { connect, type Socket } from 'node:net';
import { listen } from '../servers/listen.ts';

export interface Link {
  readonly port: number;
  /** Delivers nothing that is sent from here on, not even a close. Replies that are already delayed still arrive. */
  readonly silence: () => void;
  /** Requests arrive at once, and replies this much later. */
  readonly delayReplies: (ms: number) => void;
  /** Closes the open connections, and discards what they sent during a silence. */
  readonly disconnect: () => void;
  /** Ends the silence and the delay. What was held is delivered, as TCP would retransmit it. */
  readonly restore: () => void;
  readonly close: () => void;
}

/** Starts a link to a port on loopback. */
export async function startLink(target: number): Promise<Link> {
  const sockets = new Set<Socket>();
  const held: (() => void)[] = [];
  let isSilent = false;
  let replyDelayMs = 0;

  const forward = (from: Socket, to: Socket, delayMs: () => number): void => {
    // Each timer delivers the oldest message, so a change of the delay cannot reorder them.
    const inTransit: (() => unknown)[] = [];
    const send = (deliver: () => unknown): void => {
      inTransit.push(deliver);
      const schedule = (): void => void setTimeout(() => inTransit.shift()?.(), delayMs());
      if (isSilent) held.push(schedule);
      else schedule();
    };
    sockets.add(from.setNoDelay());
    from.on('data', (chunk: Buffer) => send(() => to.write(chunk)));
    from.on('error', () => from.destroy());
    from.on('close', () => {
      sockets.delete(from);
      send(() => to.end());
    });
  };
  const proxy = await listen((client) => {
    const server = connect(target, '127.0.0.1');
    forward(client, server, () => 0);
    forward(server, client, () => replyDelayMs);
  });
  const disconnect = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    port: proxy.port,
    disconnect,
    silence: () => {
      isSilent = true;
    },
    delayReplies: (ms) => {
      replyDelayMs = ms;
    },
    restore: () => {
      isSilent = false;
      replyDelayMs = 0;
      for (const schedule of held.splice(0)) schedule();
    },
    close: () => {
      disconnect();
      proxy.close();
    },
  };
}
