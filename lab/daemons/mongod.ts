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

/** The only member of a replica set, which transactions need. It takes writes once a client has sent `replSetInitiate`. */
export const mongodReplica: DaemonKind = {
  ...mongod,
  command: async (place) => {
    const { program, args } = await mongod.command(place);
    return { program, args: [...args, '--replSet', 'lab'] };
  },
};
