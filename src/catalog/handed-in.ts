/**
 * How clients are told that somebody hands in without a type. These are habits of those who use a library, not what it does, so they
 * have no evidence; each holds only where the package depends on the library, and of several clients the first such is meant.
 */
import type { KindName } from './schema.ts';

/** Package and the export whose instance it is; the kind, where it is that export itself. */
export type HandedClient = readonly [packageName: string, exported: string, itself?: KindName];

interface Named {
  readonly word: RegExp;
  readonly clients: readonly HandedClient[];
}

interface Asked {
  /** Methods that no other library in use has, or that take a statement. */
  readonly method: RegExp;
  readonly statement?: true;
  readonly clients: readonly HandedClient[];
}

const prisma: HandedClient = ['@prisma/client', 'PrismaClient'];
const repository: HandedClient = ['typeorm', 'Repository'];

const names: readonly Named[] = [
  { word: /^redis(Client)?$|Redis(Client)?$/, clients: [['ioredis', 'Redis'], ['redis', 'RedisClientType'], ['iovalkey', 'Redis']] },
  { word: /^prisma(Client)?$/, clients: [prisma] },
  { word: /^knex$/, clients: [['knex', 'Knex']] },
  { word: /^stripe(Client)?$/, clients: [['stripe', 'Stripe']] },
  { word: /^octokit$/, clients: [['octokit', 'Octokit'], ['@octokit/rest', 'Octokit']] },
  { word: /^(es|elastic|elasticsearch|esearch)(Client)?$/i, clients: [['@elastic/elasticsearch', 'Client'], ['@opensearch-project/opensearch', 'Client']] },
  { word: /^twilio(Client)?$/, clients: [['twilio', 'Twilio']] },
  { word: /^slack(Client)?$/, clients: [['@slack/web-api', 'WebClient']] },
  { word: /^temporal(Client)?$/, clients: [['@temporalio/client', 'Client']] },
  { word: /^openai$/i, clients: [['openai', 'OpenAI']] },
];

const methods: readonly Asked[] = [
  { method: /^(findByPk|findAll|findAndCountAll|findOrCreate|bulkCreate)$/, clients: [['sequelize', 'Model', 'model']] },
  { method: /^(findById|findOneAnd\w+|findByIdAnd\w+|updateOne|updateMany|deleteOne|deleteMany|insertMany|countDocuments)$/, clients: [['mongoose', 'Model', 'model']] },
  { method: /^(query|execute)$/, statement: true, clients: [['pg', 'Pool'], ['mysql2', 'Pool'], ['mariadb', 'Pool']] },
];

/** Methods that give one table of a database. */
const tables: ReadonlyMap<string, HandedClient> = new Map([['collection', ['mongodb', 'Collection']], ['getRepository', repository]]);

export const handedIn = {
  names,
  methods,
  tables,
  /** Has a member for each model, under names that any database may go by: `tx.order.create({ data })`. */
  withModels: { word: /^(db|tx|trx)$/, client: prisma },
  /** Takes an object of further methods, in which `this` is the client: `getRepository(Order).extend(orders)`. */
  extended: { word: /repositor/i, method: 'extend', client: repository },
} as const;
