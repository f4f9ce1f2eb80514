import type { DaemonKind } from './daemon.ts';

/** The real MongoDB, for trials that need more than the handshake of the stand-in. */
export const mongod: DaemonKind = {
  program: 'mongod',
  conda: 'mongodb',
  command: ({ program, port, folder }) => ({
    program,
    args: ['--dbpath', folder, '--port', String(port), '--bind_ip', '127.0.0.1', '--nounixsocket'],
  }),
};
