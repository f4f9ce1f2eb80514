/** Stands between one client and its server. Requests pass at once, except on a dead link. The mode decides what becomes of replies. */
import { connect, type Socket } from 'node:net';
import { listen } from '../servers/listen.ts';

/** `stall`, `trickle` and `slow` act only on a connection that has carried the mark, and `refusing` only on new ones. */
export type Mode =
  | { readonly kind: 'healthy' | 'silent' | 'refusing' }
  | { readonly kind: 'stall' | 'trickle' | 'slow'; readonly mark: string; readonly ms: number };

export interface Proxy {
  readonly port: number;
  readonly become: (mode: Mode) => void;
  /** How many requests have carried the mark. */
  readonly arrivals: () => number;
  /** How many connections the client has opened. */
  readonly connections: () => number;
  readonly reset: () => void;
  /** As if the server had stopped: its connections end, and its port is closed until `reopen`. */
  readonly close: () => void;
  readonly reopen: () => void;
  /** The open connections pass nothing from now on, and new ones work. */
  readonly killLinks: () => void;
}

interface Link {
  readonly client: Socket;
  readonly server: Socket;
  held: Buffer;
  state: 'open' | 'marked' | 'replying' | 'dead';
  timer?: NodeJS.Timeout | undefined;
}

const END_OF_HEADERS = '\r\n\r\n';

/** The headers of an HTTP reply and a byte of its body, or one byte of any other reply. */
function startOf(reply: Buffer): number {
  return reply.indexOf('HTTP/') === 0 ? reply.indexOf(END_OF_HEADERS) + END_OF_HEADERS.length + 1 : 1;
}

export async function startProxy(serverPort: number): Promise<Proxy> {
  const links = new Set<Link>();
  let mode: Mode = { kind: 'healthy' };
  let arrivals = 0;
  let connections = 0;

  const hold = (link: Link, ms: number): void => {
    link.timer ??= setTimeout(() => {
      link.timer = undefined;
      forward(link);
    }, ms);
  };

  const forward = (link: Link): void => {
    if (link.state === 'dead' || mode.kind === 'silent' || link.timer !== undefined || link.client.destroyed) return;
    if (mode.kind === 'stall' && link.state === 'replying') return;
    let bytes = link.held.length;
    if (bytes > 0 && link.state !== 'open' && (mode.kind === 'stall' || mode.kind === 'trickle')) {
      bytes = link.state === 'marked' ? startOf(link.held) : 1;
      link.state = 'replying';
      hold(link, mode.ms);
    }
    if (bytes > 0) link.client.write(link.held.subarray(0, bytes));
    link.held = link.held.subarray(bytes);
    if (link.held.length === 0 && link.server.destroyed) link.client.end();
  };

  const { port, drop, close, reopen } = await listen((client) => {
    connections += 1;
    if (mode.kind === 'refusing') {
      client.destroy();
      return;
    }
    const server = connect(serverPort, '127.0.0.1');
    const link: Link = { client, server, held: Buffer.alloc(0), state: 'open' };
    links.add(link);
    client.on('data', (data: Buffer) => {
      if (link.state === 'dead') return;
      if ('mark' in mode && data.includes(mode.mark)) {
        arrivals += 1;
        if (link.state === 'open') link.state = 'marked';
        if (mode.kind === 'slow') hold(link, mode.ms);
      }
      server.write(data);
    });
    client.on('close', () => {
      links.delete(link);
      server.destroy();
    });
    server.on('data', (data: Buffer) => {
      link.held = Buffer.concat([link.held, data]);
      forward(link);
    });
    server.on('error', () => server.destroy()).on('close', () => forward(link));
  });

  return {
    port,
    become(next) {
      mode = next;
      links.forEach(forward);
    },
    arrivals: () => arrivals,
    connections: () => connections,
    reset: drop,
    close,
    reopen,
    killLinks() {
      for (const link of links) link.state = 'dead';
    },
  };
}
