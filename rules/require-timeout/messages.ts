import type { Message } from '../define-rule.ts';

export type MessageId =
  | 'notInUrl'
  | 'call'
  | 'letGo'
  | 'client'
  | 'wrapper'
  | 'disabled'
  | 'connectOnly'
  | 'signalWithoutTimer'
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

export const messages: Readonly<Record<MessageId, Message>> = {
  call: {
    what: '{callee} has no timeout.',
    why: 'If the server stops responding, this call hangs: {otherwise}.',
    fix: 'Use {fix}.',
  },
  letGo: {
    what: '{callee} has no timeout.',
    why: 'The call is not awaited, but stalled requests pile up and hold sockets and memory: {otherwise}.',
    fix: 'Use {fix}.',
  },
  client: {
    what: '{callee} creates a client with no timeout.',
    why: 'If the server stops responding, every call on it hangs: {otherwise}.',
    fix: 'Use {fix}.',
  },
  notInUrl: {
    what: '{callee} creates a client with no timeout for queries, and {urlEvidence}.',
    why: 'If the server stops responding, every call on it hangs: {otherwise}.',
    fix: 'Use {fix}.',
  },
  wrapper: {
    what: '{callee} makes a remote call, and no timeout is passed to it.',
    why: 'If the server stops responding, this call hangs: {otherwise}.',
    fix: 'Use {fix}.',
  },
  disabled: {
    what: '{callee} has its timeout disabled ({says}).',
    why: 'If the server stops responding, the caller waits{then}.',
    fix: 'Use {fix}.',
  },
  connectOnly: {
    what: '{callee} only has a connection timeout ({says}).',
    why: 'Calls still hang if the server accepts the connection and then stops responding.',
    fix: 'Also use {fix}.',
  },
  signalWithoutTimer: {
    what: '{callee} has an abort signal, but no timer aborts it.',
    why: 'If the server stops responding, the call hangs until something cancels it.',
    fix: 'Use {fix}, and keep the existing signal.',
  },
  noEffect: {
    what: '{callee} has no working timeout ({says} does not limit the wait).',
    why: 'If the server stops responding, the call still hangs.',
    fix: 'Use {fix}.',
  },
  collectedSignal: {
    what: '{callee} has its timeout inside AbortSignal.any, and the project declares Node {node}.',
    why: 'That version can garbage-collect the timeout signal before it fires, and the call then hangs.',
    fix: 'Use {fix}.',
  },
  ignoredDispatcher: {
    what: '{callee} relies on a global dispatcher for its timeout, and the project declares Node {node}.',
    why: 'The built-in fetch of that version ignores a dispatcher set by this version of undici, so the call can hang.',
    fix: 'Use {fix}.',
  },
  rejectedDispatcher: {
    what: '{callee} relies on a dispatcher for its timeout, and the project declares Node {node}.',
    why: 'The built-in fetch of that version rejects a dispatcher from this version of undici, so every call fails.',
    fix: 'Use {fix}.',
  },
  sharedConnection: {
    what: '{callee} runs blocking and ordinary commands on one connection, with no timeout.',
    why: 'A timeout on the connection would cut the blocking commands, but without one the others can hang.',
    fix: 'Move the blocking commands to their own connection, then use {fix}.',
  },
  madeAlike: {
    what: '{callee} creates both blocking and ordinary connections, with no timeout.',
    why: 'A timeout on all of them would cut the blocking commands, but without one the others can hang.',
    fix: 'Use {fix}.',
  },
  takenOver: {
    what: '{callee} creates a client with no timeout.',
    why: 'If the server stops responding, every call on it hangs: {otherwise}.',
    fix: 'Use {fix}, and unset it on the blocking connection that copies these options.',
  },
  perhapsShared: {
    what: '{callee} creates a client with no timeout.',
    why: 'If the server stops responding, every call on it hangs: {otherwise}.',
    fix: 'Use {fix}; if workers block on this connection, as its options suggest, give them their own first.',
  },
  partial: {
    what: '{callee} has a timeout that only covers {bounded} ({how}).',
    why: 'A response that arrives slowly can still take any length of time.',
    fix: 'Limit the whole attempt: use {fix}.',
  },
  tooLong: {
    what: '{callee} can wait {ms}, longer than the configured maximum of {max}.',
    why: 'Each waiting call holds memory and a connection, and delays its callers.',
    fix: 'Use {fix}.',
  },
};
