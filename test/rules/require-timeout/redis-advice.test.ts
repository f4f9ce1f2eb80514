import { describe, expect, it } from 'vitest';
import { findingsOf, runCase } from '../../support/run-case.ts';

const filesOf = (dependencies: object, code) =>
  new Map([
    ['package.json', JSON.stringify({ dependencies })],
    ['service.ts', code],
  ]);
const reported = (dependencies: object, code) =>
  findingsOf(filesOf(dependencies, code), { rules: ['require-timeout', 'no-ineffective-timeout'] });
const hasEdit = ({ suggestion, unsafeSuggestion }) => (suggestion ?? unsafeSuggestion) !== undefined;

const nodeRedis = (
  use,
  options = '',
  from = 'redis',
) => `import { createClient } from '${from}'; import { RedisStore } from 'connect-redis';
  const redis = createClient({ url: process.env.CACHE, ${options} }); await redis.connect(); ${use}`;
const STORE = 'export const store = new RedisStore({ client: redis });';
const READ = "export const read = () => redis.get('a');";
const IN_FLIGHT = 'commandOptions: { timeout: 5000, rejectInFlight: true }';

describe('node-redis', () => {
  it('is advised the option that ends a sent command, which closes the finding behind a store', async () => {
    const [finding] = await reported({ redis: '6.4.0' }, nodeRedis(STORE));
    expect(finding.message).toContain(`Set \`${IN_FLIGHT}\` in the options.`);
    expect(finding.message).toContain('experimental');
    expect(hasEdit(finding)).toBe(true);
    expect(await reported({ redis: '6.4.0' }, nodeRedis(STORE, IN_FLIGHT))).toEqual([]);
  });

  describe.each(['3.1.2', '4.7.1', '5.12.1', '6.3.1'])('%s', (redis) => {
    it.each([STORE, STORE + READ, ''])('is advised the upgrade or an ignore comment, and no race, with unseen calls: %s', async (use) => {
      const [finding] = await reported({ redis }, `export { redis }; ${nodeRedis(use)}`);
      expect(finding.message).toMatch(/Upgrade redis to 6\.4\.0 or later, and set .*ignore comment/);
      expect(finding.message).not.toMatch(/race/i);
      expect(hasEdit(finding)).toBe(false);
    });

    it('may race its own calls until the upgrade', async () => {
      const [{ message }] = await reported({ redis }, nodeRedis(READ));
      expect(message).toMatch(/Upgrade redis .* Until you upgrade, race each command/);
      const raced = "export const read = () => Promise.race([redis.get('a'), new Promise((_, reject) => setTimeout(reject, 5000))]);";
      expect(await reported({ redis }, nodeRedis(raced))).toEqual([]);
    });

    it.each([IN_FLIGHT, 'socket: { socketTimeout: 5000 }', 'timeout: 5000'])(
      'is still reported with %s, without an edit',
      async (options) => {
        const findings = await reported({ redis }, nodeRedis(READ, options));
        expect(findings.map(({ fix }) => fix)).toEqual([expect.stringMatching(/upgrade redis to 6\.4\.0/i)]);
        expect(findings.some(hasEdit)).toBe(false);
      },
    );
  });

  it('names the package that the code imports', async () => {
    const [{ fix }] = await reported({ '@redis/client': '5.12.1' }, nodeRedis(READ, '', '@redis/client'));
    expect(fix).toMatch(/^Upgrade @redis\/client to 6\.4\.0/);
    expect(await reported({ '@redis/client': '5.12.1', redis: '6.4.0' }, nodeRedis(READ, IN_FLIGHT))).toEqual([]);
  });

  it('moves a blocking command away only if it holds up the others', async () => {
    const fixWith = async (client) =>
      (await reported({ redis: '6.4.0' }, nodeRedis(`${READ} export const take = () => ${client}.blPop('jobs', 0);`)))[0].fix;
    expect(await fixWith('redis')).toContain('give the blocking commands their own connection');
    expect(await fixWith('redis.duplicate()')).toBe(`Set \`${IN_FLIGHT}\` in the options.`);
  });

  it.each([1, 30])('does not take the option for a limit on a read that blocks for %s s', async (seconds) => {
    const files = filesOf({ redis: '6.4.0' }, nodeRedis(`export const take = () => redis.blPop('jobs', ${seconds});`, IN_FLIGHT));
    const { hotspots } = await runCase({ rule: 'require-timeout', files, marks: [] }, true);
    expect(hotspots.filter(({ rule }) => rule === 'require-timeout').map(({ question }) => question)).toEqual([
      expect.stringContaining('hangs'),
    ]);
  });
});

describe('Keyv', () => {
  const fixOf = async (version: string, given) =>
    (await reported({ '@keyv/redis': version }, `import { createKeyv } from '@keyv/redis'; export const cache = createKeyv(${given});`))[0]
      .message;

  it.each(['process.env.CACHE', "'redis://cache'"])('is advised to turn the address %s into options', async (address) => {
    const message = await fixOf('6.3.0', address);
    expect(message).toContain(`Pass \`{ url, ${IN_FLIGHT} }\` as the first argument.`);
    expect(message).not.toContain('connectionTimeout');
  });

  it.each(['{ url: process.env.CACHE }', "{ rootNodes: [{ url: 'redis://cache' }] }", "{ name: 'main', sentinelRootNodes: [] }"])(
    'is advised to add to the options %s, which closes the finding',
    async (options) => {
      expect(await fixOf('6.3.0', options)).toContain(`Add \`${IN_FLIGHT}\` to the options in the first argument.`);
      const cured = `import { createKeyv } from '@keyv/redis'; export const cache = createKeyv(${options.replace('{', `{ ${IN_FLIGHT},`)});`;
      expect(await reported({ '@keyv/redis': '6.3.0' }, cured)).toEqual([]);
    },
  );

  it('is warned that its connectionTimeout would stop reconnects beside the options', async () => {
    expect(await fixOf('6.3.0', 'process.env.CACHE, { connectionTimeout: 2000 }')).toContain('has `connectionTimeout`, remove it');
  });

  it('is advised the upgrade or an ignore comment before 6.2.0', async () => {
    const message = await fixOf('5.1.6', 'process.env.CACHE');
    expect(message).toMatch(/Upgrade @keyv\/redis to 6\.2\.0 or later, .*new major version.*stored keys change.*ignore comment/);
    expect(message).not.toMatch(/race/i);
    expect(await fixOf('6.1.0', 'process.env.CACHE')).not.toMatch(/major|stored keys/);
  });
});

it.each([
  [{ redis: '5.12.1' }, nodeRedis(READ), true],
  [{ redis: '6.3.1' }, nodeRedis(READ), false],
  [{ '@redis/client': '5.12.1' }, nodeRedis(READ, '', '@redis/client'), true],
  [{ ioredis: '3.2.2' }, `import Redis from 'ioredis'; const redis = new Redis({ host: 'cache' }); ${READ}`, true],
  [{ ioredis: '~4.16.0' }, `import Redis from 'ioredis'; const redis = new Redis({ host: 'cache' }); ${READ}`, false],
])('says whether the upgrade from %j is to a new major version', async (dependencies, code, isMajor) => {
  const [{ fix }] = await reported(dependencies, code);
  expect([fix.startsWith('Upgrade '), fix.includes('new major version')]).toEqual([true, isMajor]);
});

describe("a client of Socket.IO's adapter", () => {
  const ADAPTERS = "import { createAdapter, createShardedAdapter } from '@socket.io/redis-adapter';";
  const service = (code) => reported({ ioredis: '6.2.0' }, `import Redis from 'ioredis'; ${ADAPTERS} ${code}`);
  const ADAPTER = "const pub = new Redis({ host: 'rooms' }); export const adapter = createAdapter(pub, pub.duplicate());";
  const OWN_CLIENTS = 'but give Socket.IO its own clients, with no timeout';

  it.each(['createAdapter', 'createShardedAdapter'])('is advised clients of its own for %s, which closes the finding', async (adapter) => {
    const [finding] = await service(`${ADAPTER.replace('createAdapter', adapter)} export const read = () => pub.get('a');`);
    expect(finding.fix).toMatch(new RegExp(`${OWN_CLIENTS}.*inherits a timeout, so pass \`commandTimeout: undefined\``));
    expect(hasEdit(finding)).toBe(false);
    const cured = `const redis = new Redis({ host: 'rooms', commandTimeout: 5000 }); const pub = redis.duplicate({ commandTimeout: undefined });
      export const adapter = ${adapter}(pub, pub.duplicate()); ${READ}`;
    expect(await service(cured)).toEqual([]);
  });

  it.each(['redis', 'redis.duplicate()', "createClient({ url: 'redis://rooms' })"])(
    "is told to turn off node-redis 6's default when the upgrade reaches its publisher %s",
    async (publisher) => {
      const code = `const pub = ${publisher}; export const adapter = createAdapter(pub, pub.duplicate()); ${READ}`;
      const findings = await reported({ redis: '4.7.1' }, ADAPTERS + nodeRedis(code));
      expect(findings.map(({ fix }) => fix)).toEqual([expect.stringContaining('by default, so pass `commandOptions: { timeout: 0 }`')]);
    },
  );

  it.each(['redis.duplicate({ OFF })', "createClient({ url: 'redis://rooms', OFF })"])(
    'passes on node-redis 6 as %s',
    async (publisher) => {
      const code = `const pub = ${publisher.replace('OFF', 'commandOptions: { timeout: 0 }')};
      export const adapter = createAdapter(pub, pub.duplicate()); ${READ}`;
      expect(await reported({ redis: '6.4.0' }, ADAPTERS + nodeRedis(code, IN_FLIGHT))).toEqual([]);
    },
  );

  it.each(['() => new Redis({ host: "rooms" })', '(options = {}) => new Redis({ host: "rooms", ...options })'])(
    'is spared also if it comes from %s',
    async (factory) => {
      const findings = await service(`const open = ${factory}; const pub = open();
        export const adapter = createAdapter(pub, open()); export const read = () => pub.get('a');`);
      expect(findings.map(({ fix }) => fix)).toEqual([expect.stringContaining(OWN_CLIENTS)]);
    },
  );

  it('is kept from every Redis client if it cannot be traced', async () => {
    const other = `const redis = new Redis({ host: 'cache' }); ${READ}`;
    const untraced = "export const adapter = (registry) => require('@socket.io/redis-adapter')(registry.get('pub'), registry.get('sub'));";
    const [doubtful] = await service(other + untraced);
    expect(doubtful.fix).toContain(OWN_CLIENTS);
    expect(hasEdit(doubtful)).toBe(false);
    const [plain] = await service(other + ADAPTER);
    expect([plain.fix, hasEdit(plain)]).toEqual(['Set `commandTimeout: 5000` in the options.', true]);
  });

  it.each([
    ['export const attach = (req, res, next) => { req.redis = pub; next(); };', 1],
    ['export const attach = async (ctx) => { ctx.state.redis = pub; };', 1],
    ["import express from 'express'; const app = express(); app.locals.redis = pub;", 1],
    ['export class Rooms { open() { this.pub = pub; } close() { this.pub.disconnect(); } }', 0],
  ])('is reported only if routes can reach it: %s', async (store, count) => {
    expect(await service(ADAPTER + store)).toHaveLength(count);
  });
});

it.each([
  ['6.2.0', /commandTimeoutIncludesOfflineQueue: true.* A pipeline/],
  ['6.1.1', /commandTimeout: 5000 \}` in the options\. Commands still wait/],
])('limits a cluster of ioredis %s that is down', async (ioredis, advice) => {
  const code = "import { Cluster } from 'ioredis'; const redis = new Cluster([{ host: 'cache' }]);";
  const [{ message }] = await reported({ ioredis }, code + READ);
  expect(message).toMatch(advice);
});
