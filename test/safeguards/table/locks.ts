import type { BrokenTwin, Safeguard } from '../safeguard.ts';

const breaks = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'breaks' });
const unknown = (fault: BrokenTwin['fault'], replace: BrokenTwin['replace']): BrokenTwin => ({ fault, replace, verdict: 'unknown' });

const REDIS = `
  import { randomUUID } from 'node:crypto';
  import Redis from 'ioredis';
  const redis = new Redis({ commandTimeout: 1000 });`;
const POSTGRES = `
  import { randomUUID } from 'node:crypto';
  import { Pool } from 'pg';
  const pool = new Pool({ query_timeout: 1000 });`;

const WORK = "await fetch('https://billing.example.com/settle', { method: 'POST', signal: AbortSignal.timeout(60_000) });";
const GET = "redis.call('get', KEYS[1])";
const DEL = "redis.call('del', KEYS[1])";
const SET = "redis.set(key, token, 'PX', 30_000, 'NX')";
const EVAL = 'await redis.eval(RELEASE, 1, key, token);';
const TIMER = 'const timer = setInterval(() => redis.pexpire(key, 30_000), 10_000);';

const redisLock = ({ acquire = SET, script = `if ${GET} == ARGV[1] then return ${DEL} end`, before = '', release = EVAL } = {}) => `${REDIS}
  const RELEASE = \`${script}\`;
  export async function settle(id: string) {
    const key = 'lock:' + id;
    const token = randomUUID();
    const acquired = await ${acquire};
    if (!acquired) return;
    ${before}
    try {
      ${WORK}
    } finally {
      ${release}
    }
  }`;

const WRAPPER = `${REDIS}
  async function withLock(key: string, ttl: number, work: () => Promise<void>) {
    if (!(await redis.set(key, randomUUID(), 'PX', ttl, 'NX'))) throw new Error('busy');
    const timer = setInterval(() => redis.pexpire(key, ttl), 10_000);
    try { await work(); } finally { clearInterval(timer); await redis.del(key); }
  }
  export async function settle(id: string) {
    await withLock('lock:' + id, 30_000, async () => { ${WORK} }); // site
  }`;

const redlock = (body: string) => `${REDIS}
  import Redlock from 'redlock';
  const redlock = new Redlock([redis]);
  export async function settle(id: string) {
    const lock = await redlock.acquire(['lock:' + id], 30_000);
    ${body}
  }`;

const TAKEOVER = 'DO UPDATE SET owner = $2, expires_at = excluded.expires_at WHERE job_locks.expires_at < now()';
const ROW_LOCK = `${POSTGRES}
  export async function settle(name: string) {
    const owner = randomUUID();
    const { rowCount } = await pool.query(
      "INSERT INTO job_locks (name, owner, expires_at) VALUES ($1, $2, now() + interval '5 minutes') ON CONFLICT (name) ${TAKEOVER}",
      [name, owner],
    );
    if (rowCount === 0) return;
    try { ${WORK} } finally { await pool.query('DELETE FROM job_locks WHERE name = $1 AND owner = $2', [name, owner]); }
  }`;

const ORM_LOCK = `
  import { PrismaClient } from '@prisma/client';
  const db = new PrismaClient();
  export async function settle(name: string, expiresAt: Date) {
    const owner = crypto.randomUUID();
    await db.jobLock.deleteMany({ where: { expiresAt: { lt: new Date() } } });
    await db.jobLock.create({ data: { name, owner, expiresAt } });
    try { ${WORK} } finally { await db.jobLock.deleteMany({ where: { name, owner } }); }
  }`;

const expiry: readonly Safeguard[] = [
  {
    rule: 'require-lock-ttl',
    reason: /^it expires after [\d.]+ \w+$/,
    code: redisLock(),
    twins: [
      breaks('too late', { "'PX', 30_000, ": '', 'try {': 'try { await redis.pexpire(key, 30_000);' }),
      breaks('another key', { "'PX', 30_000, ": '', 'try {': 'try { await redis.pexpire(id, 30_000);' }),
      breaks('in the payload', { "token, 'PX', 30_000": 'JSON.stringify({ token, ttl: 30_000 })' }),
      breaks('ineffective value', { '30_000': 'Number.MAX_SAFE_INTEGER' }),
    ],
  },
  {
    rule: 'require-lock-ttl',
    reason: 'it expires after 30 s',
    code: redisLock({
      acquire: `redis.eval("local ttl = ARGV[2] if redis.call('setnx', KEYS[1], ARGV[1]) == 1 then return redis.call('pexpire', KEYS[1], ttl) end", 2, key, id, token, 30_000)`,
    }),
    twins: [
      unknown('another key', { 'KEYS[1], ttl': 'KEYS[2], ttl' }),
      breaks('never read', { "redis.call('pexpire', KEYS[1], ttl)": '1' }),
    ],
  },
  {
    rule: 'require-lock-ttl',
    reason: 'it expires after 5 min',
    code: ROW_LOCK,
    twins: [breaks('never read', { [TAKEOVER]: 'DO NOTHING' }), unknown('inverted', { '< now()': '> now()' })],
  },
  {
    rule: 'require-lock-ttl',
    reason: 'it expires',
    code: ORM_LOCK,
    twins: [
      unknown('another key', { 'jobLock.deleteMany({ where: { expiresAt': 'session.deleteMany({ where: { expiresAt' }),
      unknown('inverted', { 'lt:': 'gt:' }),
    ],
  },
  {
    rule: 'require-lock-ttl',
    reason: 'it ends with its session',
    code: `
      import Consul from 'consul';
      const consul = new Consul();
      export async function settle() {
        const session = await consul.session.create({ ttl: '30s' });
        if (!(await consul.kv.set({ key: 'locks/settle', value: '', acquire: session.ID }))) return;
        try { ${WORK} } finally { await consul.session.destroy(session.ID); }
      }`,
    twins: [breaks('another key', { 'ttl:': 'lockdelay:' })],
  },
  {
    rule: 'require-lock-ttl',
    reason: /^it ends with its (transaction|holder)$/,
    noTwin: 'The server frees the lock when the connection of a dead holder closes, whatever the code does.',
  },
  {
    rule: 'no-wall-clock-lease',
    reason: 'the store expires it using its own clock',
    code: redisLock().replace(`${SET};`, `${SET}; // site`),
    twins: [
      unknown('in the payload', {
        "token, 'PX', 30_000": 'Date.now() + 30_000',
        'const token': 'const expiresAt = await redis.get(key); if (expiresAt < Date.now()) await redis.del(key); const token',
      }),
    ],
  },
  {
    rule: 'no-wall-clock-lease',
    reason: /^it ends with its (session|transaction)$/,
    noTwin: 'Such a lock has no expiry, so no clock is involved.',
  },
];

const releases: readonly Safeguard[] = [
  {
    rule: 'require-lock-release',
    reason: 'released by finally',
    code: redisLock(),
    twins: [
      unknown('another key', { '1, key,': "1, 'locks/' + id," }),
      unknown('inverted', { [EVAL]: `if (!acquired) ${EVAL}` }),
      unknown('ineffective value', { 'key, token);': 'key, randomUUID());' }),
      unknown('only on some paths', { [EVAL]: WORK + EVAL }),
      unknown('only on some paths', { 'try {': 'let done = false; try {', '} finally {': 'done = true; } finally { if (done)' }),
      breaks('too late', { 'try {': `${WORK} try {` }),
    ],
  },
  {
    rule: 'require-lock-release',
    reason: 'released by finally',
    code: `${POSTGRES}
      export async function settle(id: number, tenant: number) {
        const client = await pool.connect();
        await client.query('SELECT pg_advisory_lock($1)', [id]);
        try { ${WORK} } finally { await client.query('SELECT pg_advisory_unlock($1)', [id]); client.release(); }
      }`,
    twins: [
      breaks('outside the transaction', { 'finally { await client': 'finally { await pool' }),
      breaks('outside the transaction', { 'await pool.connect()': 'pool', 'client.release();': '' }),
      unknown('another key', { "unlock($1)', [id]": "unlock($1)', [tenant]" }),
    ],
  },
  {
    rule: 'require-lock-release',
    reason: 'released by finally',
    code: `${REDIS}
      class Locks {
        async acquire(name: string) { return (await redis.set('lock:' + name, randomUUID(), 'PX', 30_000, 'NX')) === 'OK'; }
        async release(name: string) { await redis.del('lock:' + name); }
      }
      const locks = new Locks();
      export async function settle(id: string) {
        if (!(await locks.acquire('order:' + id))) return; // site
        try { ${WORK} } finally { await locks.release('order:' + id); }
      }`,
    twins: [
      unknown('another key', { "release('order:'": "release('invoice:'" }),
      unknown('another key', { "del('lock:' + name)": 'del(name)' }),
    ],
  },
  {
    rule: 'require-lock-release',
    reason: 'released by every path',
    code: redlock(`try { ${WORK} } catch (error) { console.error(error); } await lock.release();`),
    twins: [
      breaks('only on some paths', { 'console.error(error);': 'throw error;' }),
      breaks('only on some paths', { 'try {': "if (id === '') return; try {" }),
    ],
  },
  {
    rule: 'require-lock-release',
    reason: 'released by callback',
    code: WRAPPER,
    twins: [
      unknown('only on some paths', { 'try { await work(); } finally {': 'await work(); {' }),
      unknown('another key', { 'del(key)': "del('mutex:' + key)", "'busy');": "'busy'); // site" }),
    ],
  },
  {
    rule: 'require-lock-release',
    reason: /^(released by|it ends with its) transaction$/,
    code: `${POSTGRES}
      export async function settle(id: number) {
        const client = await pool.connect();
        try {
          await client.query('BEGIN');
          await client.query('SELECT pg_advisory_xact_lock($1)', [id]);
          ${WORK}
          await client.query('COMMIT');
        } catch (error) { await client.query('ROLLBACK'); throw error; } finally { client.release(); }
      }`,
    twins: [unknown('only on some paths', { "await client.query('ROLLBACK');": '' })],
  },
  {
    rule: 'require-lock-release',
    reason: 'released by using',
    noTwin: 'The language disposes of the handle on every exit, and rejects one that has no disposer.',
  },
];

const ATOMIC = { rule: 'require-lock-owner-check', reason: 'the owner is checked atomically' };

/** Other spellings of compare-and-delete, each with the edit that inverts it. */
const SCRIPTS: readonly (readonly [string, BrokenTwin['replace']])[] = [
  [`local held = ${GET}\n local mine = ARGV[1]\n if held ~= mine then return 0 end -- if it is ours\n return ${DEL}`, { '~=': '==' }],
  [`local held = ${GET} if not held then return -1 elseif (ARGV[1] == held) then return ${DEL} else return 0 end`, { '==': '~=' }],
  [`local held = ${GET}; if held and cjson.decode(held).owner == ARGV[1] then ${DEL} end`, { ' and ': ' or ' }],
  [`local owns = ${GET} == ARGV[1]\n if owns then ${DEL} end`, { 'if owns': 'if not owns' }],
  [`for i, key in ipairs(KEYS) do if redis.call('get', key) == ARGV[1] then redis.pcall('del', key) end end`, { '==': '~=' }],
  [`return ${GET} == ARGV[1] and ${DEL} or 0`, { '==': '~=' }],
];

const owners: readonly Safeguard[] = [
  {
    ...ATOMIC,
    code: redisLock(),
    twins: [
      breaks('never changed', { 'randomUUID()': "'locked'" }),
      breaks('never changed', { 'randomUUID()': 'id' }),
      unknown('never changed', { 'randomUUID()': 'String(process.pid)' }),
      breaks('inverted', { '==': '~=' }),
      breaks('never read', { ' == ARGV[1]': '' }),
      breaks('never read', { '== ARGV[1]': '~= false' }),
      breaks('only on some paths', { [`return ${DEL} end`]: `redis.log(1, 'ours') end return ${DEL}` }),
      unknown('ineffective value', { 'key, token);': 'key, await redis.get(key));' }),
      unknown('ineffective value', { 'key, token);': 'key, randomUUID());' }),
      unknown('never read', { 'RELEASE, 1': 'RELEASE, 2' }),
      breaks('outside the transaction', { [EVAL]: 'if ((await redis.get(key)) === token) await redis.del(key);' }),
    ],
  },
  ...[
    { keep: 'this.tokens.set(key, token);', kept: 'this.tokens.get(key)' },
    { keep: 'this.token = token;', kept: 'this.token' },
    { keep: 'current = token;', kept: 'current' },
  ].map(({ keep, kept }): Safeguard => ({
    ...ATOMIC,
    code: `${REDIS}
      let current;
      export class Locks {
        tokens = new Map();
        async acquire(key: string) {
          const token = randomUUID();
          if (!(await ${SET})) return false;
          ${keep}
          return true;
        }
        async release(key: string) { await redis.eval("if ${GET} == ARGV[1] then return ${DEL} end", 1, key, ${kept}); }
      }`,
    twins: [unknown('ineffective value', { [keep]: '', 'randomUUID();': `randomUUID(); ${keep}` })],
  })),
  ...SCRIPTS.map(([script, edit]): Safeguard => ({ ...ATOMIC, code: redisLock({ script }), twins: [breaks('inverted', edit)] })),
  {
    ...ATOMIC,
    code: redisLock({
      release: 'await redis.watch(key); const held = await redis.get(key); if (held === token) await redis.multi().del(key).exec();',
    }),
    twins: [
      breaks('too late', { 'await redis.watch(key);': '', 'if (held': 'await redis.watch(key); if (held' }),
      breaks('another key', { 'watch(key)': "watch('order:' + id)" }),
      unknown('never read', { 'if (held === token)': '' }),
    ],
  },
  {
    ...ATOMIC,
    code: ROW_LOCK,
    twins: [
      breaks('never changed', { 'randomUUID()': "'worker'" }),
      breaks('inverted', { 'AND owner = $2': 'AND owner <> $2' }),
      breaks('never read', { 'AND owner = $2': 'AND owner IS NOT NULL' }),
    ],
  },
  {
    ...ATOMIC,
    code: ORM_LOCK,
    twins: [
      breaks('never changed', { 'crypto.randomUUID()': "'worker'" }),
      breaks('inverted', { '{ name, owner }': '{ name, owner: { not: owner } }' }),
    ],
  },
  {
    ...ATOMIC,
    code: redlock(`try { ${WORK} } finally { await lock.release(); }`),
    twins: [breaks('never read', { 'lock.release()': "redis.del('lock:' + id)" })],
  },
  {
    rule: 'require-lock-owner-check',
    reason: /^.+ checks the owner on release$/,
    noTwin: 'The library or the server keeps and compares the owner itself.',
  },
];

const RENEWED = { rule: 'no-lease-shorter-than-work', reason: 'the lock is renewed during the work' };

const durations: readonly Safeguard[] = [
  {
    ...RENEWED,
    code: redisLock({ before: TIMER, release: `clearInterval(timer); ${EVAL}` }),
    twins: [
      breaks('too late', { '10_000': '45_000' }),
      breaks('never changed', { 'clearInterval(timer);': '', 'try {': 'clearInterval(timer); try {' }),
      breaks('another key', { 'pexpire(key': "pexpire('order:' + id" }),
      breaks('never changed', { 'redis.pexpire(key, 30_000)': "console.log('still working')" }),
    ],
  },
  { ...RENEWED, code: WRAPPER, twins: [breaks('too late', { '30_000': '5000' })] },
  {
    ...RENEWED,
    code: redlock(`try { await lock.extend(90_000); ${WORK} } finally { await lock.release(); }`),
    twins: [
      breaks('too late', { 'await lock.extend(90_000);': '', '} finally': 'await lock.extend(90_000); } finally' }),
      unknown('ineffective value', { '90_000': '30_000' }),
    ],
  },
  {
    ...RENEWED,
    code: `${REDIS}
      import { Mutex } from 'redis-semaphore';
      export async function settle(id: string) {
        const mutex = new Mutex(redis, id, { lockTimeout: 30_000, refreshInterval: 10_000 });
        await mutex.acquire();
        try { ${WORK} } finally { await mutex.release(); }
      }`,
    twins: [breaks('ineffective value', { '10_000': '0' })],
  },
  {
    rule: 'no-lease-shorter-than-work',
    reason: /^at most [\d.]+ \w+ of [\d.]+ \w+$/,
    code: redisLock({ acquire: "redis.set(key, token, 'EX', 90, 'NX')" }),
    twins: [
      breaks('ineffective value', { "'EX'": "'PX'" }),
      breaks('in the payload', { 'signal: AbortSignal.timeout(60_000)': 'body: JSON.stringify({ timeout: 60_000 })' }),
      breaks('ineffective value', { [WORK]: WORK + WORK }),
    ],
  },
  {
    rule: 'no-lease-shorter-than-work',
    reason: 'the platform stops the work before the lock expires',
    code: redisLock(),
    files: {
      'serverless.yml': 'service: shop\nprovider: { name: aws }\nfunctions:\n  settle: { handler: src/main.settle, timeout: 20 }\n',
    },
    twins: [breaks('too late', { '30_000': '10_000' }), breaks('another key', { 'function settle': 'function refund' })],
  },
];

const leaders: readonly Safeguard[] = [
  {
    rule: 'no-homegrown-leader-election',
    reason: /^leadership ends with its (session|transaction) on the primary$/,
    code: `${POSTGRES}
      export class Scheduler {
        isLeader = false;
        async electLeader() {
          const client = await pool.connect();
          const { rows } = await client.query('SELECT pg_try_advisory_lock(1) AS won');
          this.isLeader = rows[0].won;
        }
      }`,
    twins: [unknown('outside the transaction', { 'client.query': 'pool.query' })],
  },
  {
    rule: 'no-homegrown-leader-election',
    reason: 'a quorum service elects the leader',
    noTwin: 'It says which service keeps the lock. Renewing the lease and reacting to its loss belong to require-lease-renewal.',
  },
  {
    rule: 'no-coordination-in-hot-path',
    reason: /^it is reached from (a message handler|a job|a schedule), not from a request$/,
    noTwin: 'It names the kind of one entry point, not a safeguard. A route that reaches the same lock is a site of its own.',
  },
];

export const locks: readonly Safeguard[] = [...expiry, ...releases, ...owners, ...durations, ...leaders];
