import { proof, type Call, type Fn } from '../harness/proof.ts';

type Raw = (text: readonly string[]) => { returnsRow(columns: object): { build(): unknown } };
export interface Database {
  readonly raw: { readonly sql: Raw };
  readonly query: Fn;
}
export interface ContractBuilder {
  readonly postgres15: readonly string[];
  readonly postgresDriver: readonly string[];
  defineContract(options: object, models: () => object): unknown;
}
interface Library {
  readonly default: (options: object) => Database;
}
interface Parts {
  readonly '@prisma/orm-postgres/contract-builder': ContractBuilder;
}

/** Raw statements need no model. */
export function emptyContract(builder: ContractBuilder): unknown {
  return builder.defineContract({ requiredCapabilities: [...builder.postgres15, ...builder.postgresDriver] }, () => ({ models: {} }));
}

export function send(db: Database, sql: string, columns: object = {}): PromiseLike<unknown> {
  return db.query(db.raw.sql([sql]).returnsRow(columns).build());
}

function open({ lib, others, port, options }: Call<Library, Parts>): Database {
  const contract = emptyContract(others['@prisma/orm-postgres/contract-builder']);
  return lib.default({ contract, url: `postgres://postgres@127.0.0.1:${port}/postgres`, ...options });
}

export default proof<Library, Parts>({
  install: '@prisma/orm-postgres',
  entry: '@prisma/orm-postgres/runtime',
  parts: ['@prisma/orm-postgres/contract-builder'],
  versions: ['8.0.1'],
  node: '^22.18.0 || ^24.11.0 || >=26.0.0',
  peers: {
    '@prisma/orm-framework': '8.0.1',
    '@prisma/orm-family-sql': '8.0.1',
    '@prisma/orm-target-postgres': '8.0.1',
    pg: '8.23.1',
  },
  environment: { DO_NOT_TRACK: '1' },
  deadlines: {
    query: {
      server: 'postgres',
      call: async (call) => {
        const db = open(call);
        await send(db, 'SELECT 1');
        call.mute();
        return send(db, 'SELECT 1');
      },
      slow: (call) => send(open(call), 'SELECT pg_sleep(30)::text'),
      options: { 'poolOptions.connectionTimeoutMillis': 500 },
    },
  },
});
