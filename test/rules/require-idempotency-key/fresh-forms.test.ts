import { expect, it } from 'vitest';
import { hook, retried, route, wrongCells, type Table } from '../../support/form-tables.ts';

const C = "import crypto from 'node:crypto';\n";
const forms: Table<string>['forms'] = {
  // 1: new at each call
  'new   crypto.randomUUID()': [1, 'crypto.randomUUID()', C],
  'new   uuidv4()': [1, 'uuidv4()', "import { v4 as uuidv4 } from 'uuid';\n"],
  'new   v7()': [1, 'v7()', "import { v7 } from 'uuid';\n"],
  'new   nanoid()': [1, 'nanoid()', "import { nanoid } from 'nanoid';\n"],
  'new   createId() of cuid2': [1, 'createId()', "import { createId } from '@paralleldrive/cuid2';\n"],
  'new   randomBytes(16).toString': [1, "crypto.randomBytes(16).toString('hex')", C],
  'new   new ObjectId()': [1, 'new ObjectId().toString()', "import { ObjectId } from 'mongodb';\n"],
  'new   customAlphabet()()': [
    1,
    'mint()',
    "import { customAlphabet } from 'nanoid';\nconst mint = customAlphabet('0123456789abcdef', 24);\n",
  ],
  'new   own newId()': [1, 'newId()', C + 'function newId() { return crypto.randomUUID(); }\n'],
  'new   own makeRef()': [1, 'makeRef()', C + 'function makeRef() { return crypto.randomUUID(); }\n'],
  'same  e.id': [0, 'e.id'],
  'same  own keyFor(e.id)': [0, 'keyFor(e.id)', 'function keyFor(id) { return `pay-${id}`; }\n'],
  'same  own generateKey(e.id)': [0, 'generateKey(e.id)', 'function generateKey(id) { return `pay-${id}`; }\n'],
  'same  own makePaymentId(e.id)': [0, 'makePaymentId(e.id)', 'function makePaymentId(id) { return `pay-${id}`; }\n'],
  'same  uuidv5(e.id)': [0, 'uuidv5(e.id, uuidv5.URL)', "import { v5 as uuidv5 } from 'uuid';\n"],
  'same  own toUuid(e.id)': [0, 'toUuid(e.id)', "import { v5 } from 'uuid';\nfunction toUuid(id) { return v5(id, v5.URL); }\n"],
};
const K = 'require-idempotency-key';
const credit = `await db.query('UPDATE @wallets SET balance = balance + $2 WHERE id = $1', [e.user, e.amount]);`;
const charge = (o = '') => `await stripe.charges.create({ amount: e.amount }${o});`;
const nx = (v: string) => `if (!(await redis.set('done:' + ${v}, '1', 'EX', 86400, 'NX'))) return;\n`;
const checks: Table<string>['checks'] = {
  // rule, reports when the value is new?
  key: [K, 1, (v) => retried(charge(`, { idempotencyKey: ${v} }`))],
  retryRow: [
    K,
    1,
    (v) => retried(`await db.query('INSERT INTO @payments (id, amount) VALUES ($1, $2) ON CONFLICT (id) DO NOTHING', [${v}, e.amount]);`),
  ],
  hookRow: [K, 1, (v) => hook(`await db.query('INSERT INTO @payments (id, amount) VALUES ($1, $2)', [${v}, e.amount]);`)],
  claimRow: [K, 1, (v) => hook(`await db.query('INSERT INTO @processed_events (id) VALUES ($1)', [${v}]);\n${credit}`)],
  claimKey: [K, 1, (v) => hook(nx(v) + credit)],
  owner: [
    'require-lock-owner-check',
    1,
    (v) =>
      route(
        `if (!(await redis.set('lock:' + e.user, ${v}, 'PX', 9000, 'NX'))) return;\ntry { ${credit} } finally {\nawait redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", 1, 'lock:' + e.user, ${v});\n}`,
      ),
  ],
};

it('all checks agree on whether a value is new at each call', async () => {
  const wrong = await wrongCells({
    forms,
    checks,
    mayAsk: ['owner'],
    dependencies: {
      pg: '8',
      ioredis: '5',
      'p-retry': '6',
      express: '4',
      stripe: '17',
      'node-cron': '3',
      uuid: '11',
      nanoid: '5',
      mongodb: '6',
      nodemailer: '6',
      '@paralleldrive/cuid2': '2',
    },
    prelude: `import pg from 'pg'; import Redis from 'ioredis'; import Stripe from 'stripe';\nconst db = new pg.Pool(), redis = new Redis(), stripe = new Stripe(process.env.S);\n`,
  });
  expect(wrong).toEqual([]);
});

it('takes no id that the database makes for a guard', async () => {
  const wrong = await wrongCells<string>({
    forms: { uuid: [1, 'gen_random_uuid()'], sequence: [1, "nextval('ids')"], default: [1, 'DEFAULT'], given: [0, '$2'] },
    checks: { hookRow: [K, 1, (id) => hook(`await db.query("INSERT INTO @payments (id, amount) VALUES (${id}, $1)", [e.amount, e.id]);`)] },
    mayAsk: [],
    dependencies: { pg: '8', express: '4', stripe: '17' },
    prelude: "import pg from 'pg'; import Stripe from 'stripe'; const db = new pg.Pool(), stripe = new Stripe(process.env.S);",
  });
  expect(wrong).toEqual([]);
});
