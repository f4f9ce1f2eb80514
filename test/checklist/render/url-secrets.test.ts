import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { maskedSlice } from '../../../src/base/mask-secrets.ts';
import { catalog, transport } from '../../../src/catalog/index.ts';
import { fallacies } from '../../support/real-cli.ts';
import { scratch } from '../../support/scratch.ts';

const masked = (url: string): string => maskedSlice('a.js', `fetch(\`${url}\`)`, 7, 7 + url.length);

it.each([
  ['postgres://app:ab/cd@db/shop', 'postgres://***:*****@db/shop'],
  ['postgres://app:12/cd@db/shop', 'postgres://***:*****@db/shop'],
  ['postgres://app:ab/@db/shop', 'postgres://***:***@db/shop'],
  ['https://app:a@b#c@a.dev/v1', 'https://***:*****@a.dev/v1'],
  ['https://app:ab@a.dev/users/a@b.dev', 'https://***:**@a.dev/users/a@b.dev'],
  ['redis://:ab@cache:6379', 'redis://:**@cache:6379'],
  ['https://abcd@a.dev/v1', 'https://****@a.dev/v1'],
  ['amqp://${encode(user, 1)}:ab@queue', 'amqp://${encode(user, 1)}:**@queue'],
  ['postgres://${DB_USER:-app}:${DB_PW:-hunter2}@db/shop', 'postgres://${DB_USER:-***}:${DB_PW:-*******}@db/shop'],
  ['db://${USER-app}:${PW:ab}${MORE:=cd}@db', 'db://${USER-***}:${PW:**}${MORE:=**}@db'],
  ['https://app:123/ab@a.dev/v1', 'https://***:******@a.dev/v1'],
  ['https://app:12#ab@a.dev/v1', 'https://***:*****@a.dev/v1'],
  ['https://app:12?ab@a.dev/v1', 'https://***:*****@a.dev/v1'],
  ['http://api:3000?to=a@b.dev&page=${page-1}', 'http://api:3000?to=*******&page=${page-1}'],
  ['redis://:${env.REDIS||"ab"}@cache', 'redis://:${env.REDIS||"**"}@cache'],
  ["https://a.dev/?appid=${env.APP ?? 'ab'}", "https://a.dev/?appid=${env.APP ?? '**'}"],
  ['postgres://db:5432/shop?user=app@server', 'postgres://db:5432/shop?user=**********'],
  ['https://a.dev/run?code=ab/cd==&appid=ef#top', 'https://a.dev/run?code=*******&appid=**#top'],
  ['${base}/run?pin=123456&id=ab${id}cd&${name}=ef', '${base}/run?pin=******&id=**${id}**&${name}=**'],
  ['&sslpassword=ab&timeout=abcdefghijklmnopqrstuvwxyz', `&sslpassword=**&timeout=${'*'.repeat(26)}`],
])('masks %s', (url, expected) => {
  expect(masked(url)).toBe(expected);
});

it.each([
  'https://registry.npmjs.org/@scope/name',
  'http://localhost:3000/@vite/client',
  'http://[::1]:3000/users/a@b.dev',
  'https://${host}:${port}/users/a@b.dev',
  'https://cdn.acme.dev/npm/react@19/index.js',
  'app://docs:8080/@me',
  'postgres://${user}:${password}@db/shop',
  'https://a.dev/items?page=2&all=true&q=${encodeURIComponent(text ?? "")}',
  'https://a.dev/next?wait=30s&timeout=300000&feed=longpoll',
  'postgres://db/shop?sslmode=verify-full&options=-c%20statement_timeout%3D5000',
])('keeps %s', (url) => {
  expect(masked(url)).toBe(url);
});

it('keeps every option of a URL that the catalog names', () => {
  const timeouts = catalog.flatMap(({ urlTimeouts }) => urlTimeouts?.parameters ?? []).map(({ name }) => `${name}=600000`);
  const urls = [...timeouts, ...[...transport.unverifiedParameters].flat()].map((option) => `db://db/shop?${option}`);
  expect(urls.map(masked)).toEqual(urls);
});

it.each(['a&&b==c', 'const f = a?b=>c:d', 'flags&mask===mask', 'a?.b===c', String.raw`/[?&]page=(\d+)/`, '/[?&]id=([^&]+)/'])(
  'keeps the code %s',
  (code) => {
    expect(maskedSlice('a.js', code, 0, code.length)).toBe(code);
  },
);

it.each([
  ["get(url, { params: { appid: 'abc', page: 2 }, method: 'GET' })", "get(url, { params: { appid: '***', page: 2 }, method: 'GET' })"],
  [
    "params: { 'x-id': \"ab\", deep: { pin: 123456 }, q: `a${b}` }, c: 'd'",
    "params: { 'x-id': \"**\", deep: { pin: ****** }, q: `*${b}` }, c: 'd'",
  ],
  [
    "const params = {\n  // it's }\n  key: env.KEY ?? 'ab',\n  wait: '30s',\n};",
    "const params = {\n  // it's }\n  key: env.KEY ?? '**',\n  wait: '30s',\n};",
  ],
  [
    "fetch('https://a.dev/v3?apikey=' + 'abc' + '&sslmode=' + 'require')",
    "fetch('https://a.dev/v3?apikey=' + '***' + '&sslmode=' + 'require')",
  ],
  ["'?pw=' + encodeURIComponent('abc') + '&t=' + (env.T || 'ab')", "'?pw=' + encodeURIComponent('***') + '&t=' + (env.T || '**')"],
  [
    "params = { /* { */ ConditionExpression: 'v = :v', up: t / 3600000 }; f('a')",
    "params = { /* { */ ConditionExpression: 'v = :v', up: t / 3600000 }; f('a')",
  ],
  ["fetch('https://a.dev/v3?apikey=' + key + '&a')", "fetch('https://a.dev/v3?apikey=' + key + '&a')"],
])('masks the query values of %s', (code, expected) => {
  expect(maskedSlice('a.js', code, 0, code.length)).toBe(expected);
});

it('shows no character of any user or password', async () => {
  const letters = (more: string) => fc.stringMatching(new RegExp(`^[A-Z][A-Z\\d${more}]{0,40}$`));
  const property = fc.property(fc.constantFrom('https', 'mysql'), letters('._-'), letters('/+=:?#%'), (scheme, user, password) => {
    // A password that looks like a query hides the host too.
    expect(masked(`${scheme}://${user}:${password}@db/shop`)).toMatch(/^[a-z]+:\/\/[*:]+(?:@db\/shop)?$/);
  });
  await fc.assert(property, { seed: 1 });
});

it.each([
  ...['terminal', 'compact', 'json', 'sarif', 'github', 'gitlab', 'md'].map((format) => `check --format ${format}`),
  'check --long --show hotspots',
  'explain a.js:2',
  'review --format md',
  'review --format json',
  'review --format html --no-redact',
])('%s prints no credential', async (command) => {
  const root = scratch({
    'package.json': '{ "dependencies": { "pg": "8.13.0" } }',
    'a.js': `import pg from 'pg';
      const pool = new pg.Pool({ connectionString: 'postgres://madeUpUser:ab/madeUpOne@db.acme.dev/shop?sslmode=no-verify' });
      export async function run() {
        await fetch('http://madeUpTwo@mail.acme.dev/v1/status');
        await fetch('http://madeUpUser:ab/madeUpThree@jobs.acme.dev/api');
        await fetch('https://jobs.acme.dev/api/charges?code=madeUpFour', { method: 'POST' });
        return pool.query('SELECT 1');
      }`,
  });
  const { stdout, stderr } = await fallacies(root, ...command.split(' '));
  expect(stdout).toContain('timeout');
  expect((stdout + stderr).match(/.{0,60}madeUp.{0,20}/gi)).toBeNull();
});
