import { library, type Entry } from '../library.ts';

export default library({
  packages: ['@socket.io/redis-streams-adapter'],
  category: 'realtime',
  checked: '0.3.1',
  exports: { '.': 'module' },
  kinds: {
    // It catches a failed broadcast, but not a failed serverSideEmit, fetchSockets, broadcast with an acknowledgement, or saved session.
    module: { members: { createAdapter: { is: 'client', returns: 'adapter', options: [1], uncaughtOn: [0] } } },
    adapter: {},
  },
  unstated: {
    deadlines: { is: 'not-applicable', why: 'it sends on the client that it is given, and reads on copies of it' },
    retries: { is: 'none', evidence: [{ kind: 'source', version: '0.3.1', file: 'dist/adapter.js', says: 'a message is added to the stream or published once' }] },
  },
} as const satisfies Entry);
