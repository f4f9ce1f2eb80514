import { proof, type Call, type Fn } from '../harness/proof.ts';

interface Manager {
  readonly execute: Fn;
}
interface Library {
  readonly MikroORM: { init(options: object): Promise<{ readonly em: { fork(): Manager } }> };
}

async function open({ lib, port, options }: Call<Library, unknown>): Promise<Manager> {
  const clientUrl = `postgres://postgres@127.0.0.1:${port}/postgres`;
  const orm = await lib.MikroORM.init({ clientUrl, discovery: { warnWhenNoEntities: false }, ...options });
  return orm.em.fork();
}

export default proof<Library>({
  install: '@mikro-orm/postgresql',
  versions: ['7.2.16'],
  node: '>=22.17.0',
  peers: { '@mikro-orm/core': '7.2.16' },
  deadlines: {
    query: {
      server: 'postgres',
      call: async (call) => {
        const em = await open(call);
        await em.execute('SELECT 1');
        call.mute();
        return em.execute('SELECT 1');
      },
      slow: async (call) => (await open(call)).execute('SELECT pg_sleep(30)'),
      options: {
        'driverOptions.query_timeout': 500,
        'driverOptions.statement_timeout': 500,
        'driverOptions.connectionTimeoutMillis': 500,
      },
    },
  },
});
