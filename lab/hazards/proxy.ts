/** A TCP proxy that holds or drops one message. The barriers are here, so the examples need no hooks. */
import { connect, type Socket } from 'node:net';
import { listen } from '../servers/listen.ts';

export interface Held {
  readonly release: () => void;
  /** Closes the connection without delivering the message. */
  readonly drop: () => void;
}

export interface BarrierProxy {
  readonly port: number;
  /** Resolves when the next request that matches, or the response to it, has arrived and is held. */
  readonly hold: (side: Side, request: RegExp) => Promise<Held>;
  readonly close: () => void;
}

type Side = 'request' | 'response';

/** Where a proxy finds its barrier. Proxies that share one hold the first match on any of them. */
export interface Gate {
  barrier?: { readonly side: Side; readonly request: RegExp; readonly reached: (held: Held) => void };
}

/** Starts a proxy to a port on loopback. */
export async function startProxy(target: number, gate: Gate = {}): Promise<BarrierProxy> {
  const { port, close } = await listen((client) => {
    // Everything since the last response, because a request can span several chunks.
    let request = '';
    const forward = (side: Side, from: Socket, to: Socket): void => {
      from.on('error', () => to.destroy());
      from.on('close', () => to.end());
      from.on('data', (chunk: Buffer) => {
        if (side === 'request') request += chunk.toString('latin1');
        const release = (): void => {
          to.write(chunk);
          from.resume();
        };
        const { barrier } = gate;
        if (barrier?.side === side && barrier.request.test(request)) {
          from.pause();
          delete gate.barrier;
          barrier.reached({ release, drop: () => void client.destroy() });
        } else {
          release();
        }
        if (side === 'response') request = '';
      });
    };
    const server = connect(target, '127.0.0.1');
    forward('request', client, server);
    forward('response', server, client);
  });
  const hold: BarrierProxy['hold'] = (side, request) =>
    new Promise((reached) => {
      gate.barrier = { side, request, reached };
    });
  return { port, close, hold };
}
