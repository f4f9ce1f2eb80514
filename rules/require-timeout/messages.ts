import type { Message } from '../shared/core/define-rule.ts';

export type MessageId =
  | 'notInUrl'
  | 'call'
  | 'letGo'
  | 'client'
  | 'callOnClient'
  | 'wrapper'
  | 'handshake'
  | 'disabled'
  | 'connectOnly'
  | 'signalWithoutTimer'
  | 'expiredSignal'
  | 'noEffect'
  | 'collectedSignal'
  | 'ignoredDispatcher'
  | 'rejectedDispatcher'
  | 'sharedConnection'
  | 'madeAlike'
  | 'takenOver'
  | 'perhapsShared'
  | 'partial'
  | 'tooLong';

/** The messages for a timeout that is not set. With the others, the value that is set may be the fault: `{ timeout: 0 }`. */
export const MISSING_TIMEOUT: ReadonlySet<string> = new Set<MessageId>([
  'call',
  'letGo',
  'client',
  'callOnClient',
  'notInUrl',
  'wrapper',
  'handshake',
  'connectOnly',
  'sharedConnection',
  'madeAlike',
  'takenOver',
  'perhapsShared',
]);

const CLIENT = '`{callee}` creates a client with no timeout{paths}.';
const CALLS_HANG = '{calls} can hang: {otherwise}.';

export const messages: Readonly<Record<MessageId, Message>> = {
  call: {
    what: '`{callee}` has no timeout{paths}.',
    why: 'The call can hang: {otherwise}.',
    fix: '{advice}',
  },
  letGo: {
    what: '`{callee}` has no timeout{paths}.',
    why: 'The call is not awaited, but stalled requests pile up and hold sockets and memory.',
    fix: '{advice}',
  },
  client: {
    what: CLIENT,
    why: CALLS_HANG,
    fix: '{advice}',
  },
  callOnClient: {
    what: '`{callee}` uses a client with no timeout.',
    why: 'If the server stops responding, the call can hang.',
    fix: 'At its client, {client}, {fix}.',
  },
  notInUrl: {
    what: '`{callee}` has no timeout, and {urlEvidence}.',
    why: CALLS_HANG,
    fix: '{advice}',
  },
  wrapper: {
    what: '`{callee}` makes a remote call with no timeout{paths}.',
    why: 'The call can hang: {otherwise}.',
    fix: '{advice}',
  },
  handshake: {
    what: '`{callee}` has no timeout for its opening handshake.',
    why: 'If the server accepts the connection and never answers, no event fires, so nothing fails or reconnects.',
    fix: '{advice}',
  },
  disabled: {
    what: '`{callee}` has its timeout disabled by `{says}`.',
    why: 'If the server stops responding, the caller waits{then}.',
    fix: '{advice}',
  },
  connectOnly: {
    what: '`{callee}` only has a connection timeout.',
    why: 'Calls can still hang once connected, which {says} does not cover.',
    fix: 'Also {fix}.',
  },
  signalWithoutTimer: {
    what: '`{callee}` has an abort signal, but no timer aborts it.',
    why: 'If the server stops responding, the call hangs until something cancels it.',
    fix: '{advice}',
  },
  expiredSignal: {
    what: '`{callee}` uses a timeout signal that starts once, when its module loads.',
    why: 'After that time has passed, every call fails at once.',
    fix: 'Move the `AbortSignal.timeout` from {signal} into this call, so that each call gets a new signal.',
  },
  noEffect: {
    what: '`{callee}` has no working timeout: `{says}` does not limit the wait.',
    why: 'If the server stops responding, the call still hangs.',
    fix: '{advice}',
  },
  collectedSignal: {
    what: 'On Node {node}, `{callee}` can lose the timeout inside `AbortSignal.any`.',
    why: 'That version can garbage-collect the timeout signal before it fires, and the call then hangs.',
    fix: '{advice}',
  },
  ignoredDispatcher: {
    what: 'On Node {node}, `{callee}` ignores the timeout of the global dispatcher.',
    why: 'The built-in `fetch` ignores a dispatcher set by this version of undici, so the call can hang.',
    fix: '{advice}',
  },
  rejectedDispatcher: {
    what: 'On Node {node}, `{callee}` rejects the dispatcher that holds its timeout.',
    why: 'The built-in `fetch` rejects a dispatcher from this version of undici, so every call fails.',
    fix: '{advice}',
  },
  sharedConnection: {
    what: '`{callee}` runs blocking and ordinary commands on one connection, with no timeout.',
    why: 'A timeout on the connection would cut the blocking commands, but without one the others can hang.',
    fix: 'Give the blocking commands, such as those of a queue worker, their own connection, then {fix}.',
  },
  madeAlike: {
    what: '`{callee}` creates both ordinary connections and ones that block or subscribe, with no timeout.',
    why: 'A timeout on all of them would cut any blocking command, but without one the others can hang.',
    fix: '{advice}',
  },
  takenOver: {
    what: CLIENT,
    why: CALLS_HANG,
    fix: '{advice}',
  },
  perhapsShared: {
    what: CLIENT,
    why: CALLS_HANG,
    fix: '{advice}',
  },
  partial: {
    what: 'The timeout of `{callee}` only covers {bounded}.',
    why: 'A slow response can take any length of time, which {how} does not limit.',
    fix: '{advice}',
  },
  tooLong: {
    what: '`{callee}` can wait {ms}, longer than the configured maximum of {max}.',
    why: 'Each waiting call holds memory and a connection, and delays its callers.',
    fix: '{advice}',
  },
};
