import type { Classification } from '../contexts/index.ts';

/** Where a file goes that by itself would count as something else, and why. */
export type Move = Pick<Classification, 'context' | 'because'>;

/** What only the whole repository shows. */
export const MOVES = {
  ofServer: { context: 'server', because: 'the server imports it' },
  ofTools: { context: 'tooling', because: 'nothing but commands, scripts and migrations imports it' },
  command: { context: 'tooling', because: 'a command that nobody imports' },
  unrouted: { context: 'tooling', because: 'it lies among routes, is none, and nobody imports it' },
  ofPages: { context: 'browser', because: 'nothing but code of a browser imports it' },
  amongPages: { context: 'browser', because: 'the rest of its package runs in a browser' },
  behindPages: { context: 'browser', because: 'nothing but pages and applications asks for its package' },
  ofEndToEnd: { context: 'test', because: 'nothing but end-to-end tests imports it' },
} as const satisfies Readonly<Record<string, Move>>;
