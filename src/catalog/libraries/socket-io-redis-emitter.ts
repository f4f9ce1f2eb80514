import { library, type Entry } from '../library.ts';

export default library({
  packages: ['@socket.io/redis-emitter'],
  category: 'realtime',
  checked: '5.1.0',
  exports: { Emitter: 'Emitter' },
  kinds: {
    Emitter: { construct: { is: 'client', returns: 'emitter', options: [1], uncaughtOn: [0] } },
    emitter: {},
  },
  unstated: {
    deadlines: { is: 'not-applicable', why: 'it publishes on the client that it is given, and does not wait for that' },
    retries: { is: 'none', evidence: [{ kind: 'source', version: '5.1.0', file: 'dist/index.js', says: 'a packet is published once' }] },
  },
} as const satisfies Entry);
