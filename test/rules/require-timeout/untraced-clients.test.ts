import { describe, expect, it } from 'vitest';
import { catalog, clauseOf, type Advice } from '../../../src/catalog/index.ts';
import { findingsOf, runCase } from '../../support/run-case.ts';

async function reported(code: string) {
  const dependencies = { '@keyv/redis': '^4.4.0', mysql2: '^3.0.0', redis: '^4.7.0' };
  const files = new Map([
    ['package.json', JSON.stringify({ dependencies })],
    ['service.ts', code],
  ]);
  const { findings, hotspots } = await runCase({ rule: 'require-timeout', files, marks: [] }, true);
  return [...findings.map(() => 'finding'), ...hotspots.filter(({ rule }) => rule === 'require-timeout').map(() => 'hotspot')];
}

describe('a client whose limit belongs on its calls', () => {
  const DRIZZLE = `import mysql from 'mysql2/promise'; import { drizzle } from 'drizzle-orm/mysql2';
    const pool = mysql.createPool({ host: 'db' }); export const db = drizzle(pool);`;

  it.each([
    DRIZZLE,
    `${DRIZZLE} export const ping = () => pool.query({ sql: 'SELECT 1', timeout: 5000 });`,
    "import { BlobServiceClient } from '@azure/storage-blob'; export const blobs = new BlobServiceClient(process.env.STORAGE);",
    "import { TypeOrmModule } from '@nestjs/typeorm'; export const database = TypeOrmModule.forRoot({ type: 'aurora-mysql', host: 'db' });",
    `import { SequelizeModule } from '@nestjs/sequelize';
      export const database = SequelizeModule.forRootAsync({ useFactory: () => ({ dialect: 'mysql', host: 'db' }) });`,
  ])('is a hotspot if no call is left to edit: %s', async (code) => {
    expect(await reported(code)).toEqual(['hotspot']);
  });

  it('is a finding while a traced call has none', async () => {
    expect(await reported(`${DRIZZLE} export const ping = () => pool.query('SELECT 1');`)).toEqual(['finding']);
  });
});

it.each([
  "import Redis from 'ioredis'; export const redis = new Redis({ host: 'cache' });",
  "import { createClient } from 'redis'; export const redis = createClient({ url: 'redis://cache' }); await redis.connect();",
  `import { createKeyv } from '@keyv/redis'; import { CacheModule } from '@nestjs/cache-manager';
    export const cache = CacheModule.register({ stores: [createKeyv(process.env.REDIS_URL)] });`,
])('reports a client without traced calls that takes the limit itself: %s', async (code) => {
  expect(await reported(code)).toEqual(['finding']);
});

it.each([
  ['graphql-request', '6.1.0', "import { GraphQLClient } from 'NAME'; export const api = new GraphQLClient(process.env.API, { OPTION });"],
  ['graphql-request', '7.4.0', "import { GraphQLClient } from 'NAME'; export const api = new GraphQLClient(process.env.API, { OPTION });"],
  ['openapi-fetch', '0.17.0', "import createClient from 'NAME'; export const api = createClient({ OPTION });"],
  ['@hey-api/client-fetch', '0.13.1', "import { createClient } from 'NAME'; export const api = createClient({ OPTION });"],
  ['gitea-js', '1.23.0', "import { giteaApi } from 'NAME'; export const api = giteaApi(process.env.API, { OPTION });"],
])('advises %s %s an option that closes the finding of a client without calls', async (name, version, code) => {
  const findingsWith = (option: string) =>
    findingsOf(
      new Map([
        ['package.json', JSON.stringify({ dependencies: { [name]: version } })],
        ['service.ts', code.replace('NAME', name).replace('OPTION', option)],
      ]),
      { rules: ['require-timeout'] },
    );
  const [finding] = await findingsWith('');
  const [, option = ''] = /Set `(.+?)` in the options/.exec(finding?.message ?? '') ?? [];
  expect(option).toContain('AbortSignal.timeout');
  expect(await findingsWith(option)).toEqual([]);
});

it("recognises all advice for a client that names only a race or its calls' options", () => {
  const missed = catalog.flatMap(({ id, kinds, deadlines = {} }) => {
    const operations = Object.values(kinds).flatMap((kind) => [kind.call, kind.construct, ...Object.values(kind.members ?? {})].flat());
    const keys = operations.flatMap((one) => (one !== undefined && 'is' in one && one.is === 'client' ? (one.deadline ?? []) : []));
    return [...new Set(keys)]
      .flatMap((key) => deadlines[key] ?? [])
      .filter(({ byDefault }) => byDefault.kind === 'none')
      .flatMap((facts) => {
        const needsCalls = ({ fix }: Advice): boolean => {
          const named = facts.options.filter(
            ({ path, ineffective }) => ineffective === undefined && fix.includes(path.split('.').at(-1) ?? ''),
          );
          return fix.includes('Promise.race') || (named.length > 0 && named.every(({ at }) => at === 'call'));
        };
        return [facts, ...(facts.variants ?? [])].filter((advice) => needsCalls(advice) && !clauseOf(advice).isPerCall);
      })
      .map(({ fix }) => `${id}: ${fix}`);
  });
  expect(missed).toEqual([]);
});
