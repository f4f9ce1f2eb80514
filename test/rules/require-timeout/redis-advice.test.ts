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

  it('is advised both limits', async () => {
    expect(await fixOf('6.3.0', 'process.env.CACHE')).toMatch(/Pass `\{ url, commandOptions.*`connectionTimeout: 5000` in the second/);
    expect(await fixOf('6.3.0', `{ url: process.env.CACHE, ${IN_FLIGHT} }`)).toMatch(/Redis is down\. Set `connectionTimeout: 5000`/);
  });

  it('is advised the upgrade or an ignore comment before 6.2.0', async () => {
    const message = await fixOf('5.1.6', 'process.env.CACHE');
    expect(message).toMatch(/Upgrade @keyv\/redis to 6\.2\.0 or later, .*ignore comment/);
    expect(message).not.toMatch(/race/i);
  });

  it('is not advised connectionTimeout on a cluster, which would then not reconnect', async () => {
    expect(await fixOf('6.3.0', "{ rootNodes: [{ url: 'redis://cache' }] }")).toMatch(/Set `commandOptions[^`]*` beside `rootNodes`\./);
  });
});

describe("a client of Socket.IO's adapter", () => {
  const service = (code) =>
    reported(
      { ioredis: '6.2.0' },
      `import Redis from 'ioredis'; import { createAdapter, createShardedAdapter } from '@socket.io/redis-adapter'; ${code}`,
    );
  const ADAPTER = "const pub = new Redis({ host: 'rooms' }); export const adapter = createAdapter(pub, pub.duplicate());";

  it('is advised a second client for its other commands, which closes the finding', async () => {
    const [finding] = await service(`${ADAPTER} export const read = () => pub.get('a');`);
    expect(finding.fix).toMatch(/only on a second client for the other commands\. `createAdapter` leaves failed commands uncaught/);
    expect(hasEdit(finding)).toBe(false);
    for (const second of ["new Redis({ host: 'rooms', commandTimeout: 5000 })", 'pub.duplicate({ commandTimeout: 5000 })'])
      expect(await service(`${ADAPTER} const redis = ${second}; export const read = () => redis.get('a');`)).toEqual([]);
  });

  it.each(['() => new Redis({ host: "rooms" })', '(options = {}) => new Redis({ host: "rooms", ...options })'])(
    'is spared also if it comes from %s',
    async (factory) => {
      const findings = await service(`const open = ${factory}; const pub = open();
        export const adapter = createAdapter(pub, open()); export const read = () => pub.get('a');`);
      expect(findings.map(({ fix }) => fix)).toEqual([expect.stringContaining('only on a second client')]);
    },
  );

  it('makes the advice for every Redis client conditional if it cannot be traced', async () => {
    const other = `const redis = new Redis({ host: 'cache' }); ${READ}`;
    const untraced = "export const adapter = (registry) => require('@socket.io/redis-adapter')(registry.get('pub'), registry.get('sub'));";
    const [doubtful] = await service(other + untraced);
    expect(doubtful.fix).toMatch(/but if `.+` gets a client from here, only on a second client/);
    expect(hasEdit(doubtful)).toBe(false);
    const [plain] = await service(other + ADAPTER);
    expect([plain.fix, hasEdit(plain)]).toEqual(['Set `commandTimeout: 5000` in the options.', true]);
  });

  it("keeps the timeout from the sharded adapter's subscriber", async () => {
    const [{ fix }] = await service(ADAPTER.replace('createAdapter', 'createShardedAdapter'));
    expect(fix).toContain('and unset it on each copy that goes to `createShardedAdapter`');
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
