import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { guidelineVerdict } from '../../../checklist/model/guideline-verdict.ts';
import { toChecklist } from '../../../src/index.ts';
import { answerBatch, fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { scratch } from '../../support/scratch.ts';
import { withoutScript } from './reviews.ts';

const LIMIT = '{ signal: AbortSignal.timeout(900) }';
const call = (host: string, options = LIMIT) => `res.sendStatus((await fetch('https://${host}.example.com', ${options})).status)`;
const route = (name: string, code: string) => `app.post('/${name}', async (req, res) => { ${code}; });`;
const REDIS = "const redis = new (require('ioredis'))(process.env.REDIS_URL, { commandTimeout: 900 }).on('error', console.error);";
const LOOP = `${REDIS}\n${route('forget', 'for (const id of req.body.ids) await redis.del(id)')}`;
const UNTIMED = ['a', 'b'].map((name) => route(name, 'res.sendStatus(await news())')).join('\n');
const NEWS = `const news = async () => (await fetch('https://news.example.com')).status;\n${UNTIMED}`;

const service = (code = '', files: Record<string, string> = {}) =>
  scratch({
    '.git/': '',
    'design-review.yml': 'version: 1\nby: Ada\n',
    'package.json': JSON.stringify({
      name: 'shop',
      scripts: { start: 'node main.js' },
      dependencies: { express: '5', ioredis: '5', pg: '8' },
    }),
    'main.js': `const app = require('express')();\n${route('rates', call('rates'))}\n${code}\napp.listen(3000);\n`,
    ...files,
  });
const page = async (root: string, format = 'md') => (await fallacies(root, 'review', '--format', format)).stdout;
const json = async (root: string) => JSON.parse(await page(root, 'json')) as Review;
const standing = async (root: string, number: number) => (await json(root)).guidelines[number - 1].standing;
const row = async (root: string, number: number) => new RegExp(`^\\| ${number}\\. .+`, 'm').exec(await page(root))[0].replaceAll('\\', '');

it('the first verdict that applies wins', () => {
  const grounds = { hasFault: true, hasGap: true, hasWorkToJudge: true, isProven: true, isUnchecked: true };
  const labels = (rating?: string) =>
    [0, 1, 2, 3, 4, 5].map((gone) =>
      guidelineVerdict({ ...grounds, ...Object.fromEntries(Object.keys(grounds).map((key, index) => [key, index >= gone])) }, rating),
    );
  for (const rating of [undefined, 'n/a', 'unknown'])
    expect(labels(rating)).toEqual(['Fails', 'Has gaps', 'To judge', 'Holds', 'Not checked', 'For the team']);
  expect(labels('partly')).toEqual(['Fails', ...Array.from({ length: 5 }, () => 'Partly met')]);
});

it('every format says what speaks against a guideline, and what is in place', async () => {
  const root = service(NEWS);
  await fallacies(root, 'review', '-o', 'shop.json');
  const pages = await Promise.all(['md', 'html', 'summary', 'checklist'].map((format) => page(root, format)));
  for (const text of [...pages, (await fallacies(root, 'merge', 'shop.json')).stdout]) {
    const plain = withoutScript(text).replaceAll('\\', '').replace(/\s+/g, ' ');
    expect(plain).toContain('No timeout on news.example.com (2 entry points wait for it)');
    expect(plain).toMatch(/timeouts on rates\.example\.com/i);
  }
});

it('asks each general question once: in a row with nothing else to say, or in its section', async () => {
  const root = service();
  const [rows, sections] = (await page(root)).split('## Other places');
  const review = await json(root);
  expect(review.guidelines[0].standing).toMatchObject({ label: 'For the team', inPlace: [{ id: 'timeout' }] });
  for (const { against, inPlace, question } of review.guidelines.flatMap((one) => one.standing ?? []))
    expect([rows.includes(`Ask: ${question}`), sections.includes(question)], question).toEqual(
      (against ?? inPlace) ? [false, true] : [true, false],
    );
});

it('the reason in the JSON continues its verdict, also where the row has nothing against it', async () => {
  const { guidelines } = await json(service());
  expect(guidelines[0].standing).toMatchObject({ verdict: 'not decided', reason: 'no fault seen, but rules check only a part' });
  expect(guidelines[0].standing).not.toHaveProperty('against');
  expect(guidelines[3].standing).toMatchObject({ verdict: 'not decided', reason: 'the code says nothing either way' });
  expect(guidelines[8].standing).toMatchObject({ verdict: 'not seen', reason: 'a health check; a shutdown handler' });
  expect(guidelines[9].standing).toMatchObject({ verdict: 'not decided', reason: 'Not seen: recent decision records' });
});

it('says that a rule was off, where no fault was found', async () => {
  const root = service(NEWS, { 'fallacies.config.json': '{ "rules": { "require-timeout": "off" } }' });
  expect(await row(root, 1)).toContain('For the team | Did not run: require-timeout |');
});

it('names an unknown host as part of the sentence', async () => {
  const root = service(route('any', 'res.sendStatus((await fetch(req.body.url)).status)'));
  expect(await row(root, 1)).toContain('No timeout on the host called by main.js');
});

it('names an unknown host after the known ones', async () => {
  const root = service("exports.any = (url) => fetch(url);\nexports.news = () => fetch('https://news.example.com');");
  expect(await row(root, 1)).toContain('news.example.com and the host called by main.js');
});

it('a low problem is a gap, and fails nothing', async () => {
  const root = service(LOOP);
  expect(await standing(root, 2)).toMatchObject({ verdict: 'not seen', label: 'Has gaps', minor: [{ id: 'chatty-loop' }] });
  expect(await row(root, 2)).toContain('Minor: A loop makes one call for each element (main.js:4)');
  expect(await page(root, 'checklist')).toMatch(/^\| 2\.3 [^|]+\| ⚠ has gaps/m);
});

describe('a rating', () => {
  const rate = (root: string, id: string, rating: string, ...flags: string[]) =>
    answerBatch(root, [{ id, rating, why: 'Agreed' }], ...flags);

  it.each([
    ['met', 'Met'],
    ['partly', 'Partly met'],
    ['not met', 'Not met'],
  ])('of %s is the verdict, under its name and beside what is still open', async (rating, label) => {
    const root = service(LOOP);
    await rate(root, 'G2', rating);
    const review = await json(root);
    expect(violations('review', review)).toEqual([]);
    expect(review.guidelines[1].standing).toMatchObject({ verdict: 'not seen', label, rating: { rating, by: 'Ada' } });
    expect(await row(root, 2)).toContain(`${label} (by Ada) | Minor: A loop makes one call`);
  });

  it('counts once a person has confirmed the draft', async () => {
    const root = service();
    await rate(root, 'G4', 'met', '--proposed', '--by', 'agent');
    expect((await standing(root, 4)).label).toBe('For the team');
    await fallacies(root, 'answer', 'G4', '--confirm', '--by', 'Bo');
    expect(await standing(root, 4)).toMatchObject({ label: 'Met', rating: { by: 'Bo' } });
  });

  it('falls through when its code has changed, or if it is n/a', async () => {
    const root = service();
    await answerBatch(root, [{ id: 'G1', rating: 'met', why: 'It has a timeout [main.js:2].' }]);
    await rate(root, 'G4', 'n/a');
    expect((await standing(root, 1)).label).toBe('Met');
    writeFileSync(`${root}/main.js`, readFileSync(`${root}/main.js`, 'utf8').replace('timeout(900)', 'timeout(5000)'));
    expect(await row(root, 1)).toContain('For the team (rated met, which may no longer hold)');
    expect(await row(root, 4)).toContain('For the team (rated n/a)');
  });

  it('falls through once the risk behind it is fixed', async () => {
    const root = service();
    await answerBatch(root, [{ id: 'skew', risk: 'Skew', severity: 'high', item: '4.1', reason: 'Seen.', place: 'main.js:2' }]);
    await answerBatch(root, [{ id: 'G4', rating: 'not met', gaps: 'The clocks differ.' }]);
    expect(await row(root, 4)).toContain('Fails (rated not met) | Skew (high)');
    await fallacies(root, 'answer', 'skew', '--fixed');
    expect(await row(root, 4)).toContain('For the team (rated not met, which may no longer hold)');
  });

  it("of the whole repository stays out of the rows of a service's old report", async () => {
    const root = service();
    await rate(root, 'G4', 'met');
    const old = { ...(await json(root)), service: 'shop', recordScope: undefined };
    expect(toChecklist(old)).toMatch(/^\| \*\*4\\\. [^|]+\| For the team \|/m);
  });
});

it('says whose answer a guideline holds by', async () => {
  const root = service();
  await answerBatch(root, [{ id: '7.5', answer: 'yes', why: 'We elect no leader' }]);
  expect(await row(root, 7)).toMatch(/Holds \| +\| .+which rests on what Ada answered to 7\.5/);
});

describe('"Not checked"', () => {
  const labels = async (root: string) => (await json(root)).guidelines.map((one) => one.standing.label);
  const BROKER = `const payouts = new (require('@acme/messaging').Publisher)({ topic: 'payouts' });
    ${route('pay', 'await payouts.publish({ claim: req.body.id }); res.end()')}`;

  it('names a package that bears on the guideline, and how to describe it', async () => {
    const root = service(BROKER);
    expect(await row(root, 3)).toMatch(
      /Not checked \| Not followed: \S+messaging\. To describe its calls, run fallacies explain \S+messaging/,
    );
    expect(await standing(root, 3)).toMatchObject({ verdict: 'not decided', fact: 'Not followed: @acme/messaging' });
    expect((await labels(root))[3]).toBe('For the team');
    expect(await labels(service())).not.toContain('Not checked');
  });

  it('stays if the guideline is also undecided for another reason', async () => {
    const root = service(`${BROKER}\n${route('news', call('news', '{ signal: globalThis.signal }'))}`);
    expect(await row(root, 1)).toMatch(/Not checked \| Not followed: .+ Timeout not known: news/);
  });

  it('stands wherever no entry point was traced, but for a gap and guideline 10', async () => {
    const main = `globalThis.table = [async (res) => ${call('rates')}];\nrequire('node:http').createServer(globalThis.serve).listen(3000);`;
    expect(await labels(service('', { 'main.js': main }))).toEqual([
      ...Array.from({ length: 8 }, () => 'Not checked'),
      'Has gaps',
      'For the team',
    ]);
  });

  it('does not stand for routes that were traced and make no remote call', async () => {
    const main = `require('express')().get('/ping', (req, res) => res.end()).listen(3000);`;
    expect(await labels(service('', { 'main.js': main }))).not.toContain('Not checked');
  });
});

describe('a row in the terminal', () => {
  const rowOf = async (root, number) =>
    new RegExp(` ${number} [A-Z].+\\n((?: {20}.+\\n)+)`)
      .exec(await page(root, 'brief'))[1]
      .trim()
      .split(/\n +/);
  const POOL = "const db = new (require('pg').Pool)({ query_timeout: 900 }).on('error', console.error);";

  it('asks its question if it has nothing to say, as on the page', async () => {
    const root = service("app.get('/health', (req, res) => res.end());");
    expect((await rowOf(root, 6)).join(' ')).toBe('Ask: Can two requests both pass a check before either writes?');
    expect(await row(root, 6)).toContain('For the team | Ask: Can two requests');
    expect(await page(root, 'brief')).not.toContain('Kubernetes');
  });

  it("shows its first hotspot's sentence and path", async () => {
    const writes = `await db.query("update returns set state = 'accepted' where id = $1", [req.body.id]);
      await db.query('insert into vouchers (return_id) values ($1)', [req.body.id]); res.end()`;
    const lines = await rowOf(service(`${POOL}\n${route('returns', writes)}`), 7);
    expect(lines.join(' ')).toMatch(/^POST \/returns writes returns and vouchers .+ main\.js:\d$/);
  });

  it('shows the problem with most places among those of one severity, and its path', async () => {
    const SQS = "const sqs = new (require('@aws-sdk/client-sqs').SQS)({ requestHandler: { socketTimeout: 900 } });";
    const floating = ['a', 'b', 'c'].map((name) =>
      route(name, 'sqs.sendMessage({ QueueUrl: process.env.QUEUE, MessageBody: req.body.id }); res.end()'),
    );
    const untimed = ['d', 'e', 'f'].map((name) => route(name, call(name, '{}')));
    const [mostFloat, mostUntimed] = [
      [...floating, untimed[0]],
      [floating[0], ...untimed],
    ].map((routes) => service(SQS + routes.join('\n')));
    expect(await rowOf(mostFloat, 1)).toEqual(['A publish or call is not awaited', 'main.js:3']);
    expect(await rowOf(mostUntimed, 1)).toEqual(['No timeout on 3 of 5 dependencies', 'main.js:4']);
  });
});

it.each(['md', 'html', 'checklist'])('%s says once whose checklist this is', async (format) => {
  const text = withoutScript(await page(service(), format)).replaceAll('&#39;', "'");
  expect(text.match(/come from .+?engineering-guidelines\/.+? The 61 items of the checklist are this tool's own reading/g)).toHaveLength(1);
});

it('lists the places that concern money first', async () => {
  const writes = (first: string) => `await pool.query('INSERT INTO ${first} (id) VALUES ($1)', [req.body.id]);`;
  const root = service(`const pool = new (require('pg').Pool)({ connectionTimeoutMillis: 900, query_timeout: 900 });
    ${route('likes', `${writes('likes')} ${writes('feeds')}`)}
    ${route('orders', `${writes('orders')} await require('stripe')(process.env.KEY).charges.create({ amount: 1 }, { idempotencyKey: req.body.id })`)}`);
  const question = (await json(root)).pageQuestions.find((one) => one.places.some(({ kind }) => kind === 'separate-writes'));
  expect(question?.places.map(({ at }) => at.line)).toEqual([5, 4]);
});

it('states what needs no tracing, when no route was traced', async () => {
  const main = `globalThis.table = [async (res) => ${call('rates')}];\nrequire('node:http').createServer(globalThis.serve).listen(3000);`;
  const root = service('', { 'main.js': main });
  expect((await json(root)).nothingFound).toContain('No entry point');
  expect(await row(root, 9)).toContain('Not seen: a shutdown handler');
  expect(await row(root, 10)).toContain('Not seen: recent decision records');
  expect(await page(root)).toContain('No SIGTERM handler was seen');
});

it('starts with the call of a service, and not with that of a set-up script', async () => {
  const root = service('', {
    'main.js': "const routes = require('./routes.js');\nrequire('node:http').createServer((req) => routes[req.url]()).listen(3000);",
    'routes.js': 'const send = (url) => fetch(url);\nglobalThis.steps = [() => send(process.env.BASKET_URL)];',
    'hooks.js': "exports.ensure = async () => { await fetch('https://admin.example/hooks'); await fetch('https://admin.example/me'); };",
    'prepare.js': "require('./hooks.js').ensure();",
  });
  expect((await json(root)).pageAgenda.find(({ id }) => id === 'no-timeout').at.path).toBe('routes.js');
});

it.each([
  ['letters', []],
  ['job_locks', ['call-under-lock', 'hand-made-lock']],
])('a lease on a row of %s gives %j', async (table, ids) => {
  const root = service(`const pool = new (require('pg').Pool)({ connectionTimeoutMillis: 900, query_timeout: 900 });
    async function claim() {
      const { rows } = await pool.query(\`UPDATE ${table} SET lease_until = now() + interval '60 seconds', fence = fence + 1
        WHERE id = (SELECT id FROM ${table} WHERE status = 'pending' AND lease_until <= now() LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING id, fence\`);
      return rows[0];
    }
    setInterval(async () => {
      const letter = await claim();
      if (!letter) return;
      await fetch('https://post.example.com', { method: 'POST', headers: { 'Idempotency-Key': letter.id }, ...${LIMIT} });
      await pool.query("UPDATE ${table} SET status = 'sent' WHERE id = $1 AND fence = $2", [letter.id, letter.fence]);
    }, 1000);`);
  expect((await json(root)).systemRisks.flatMap(({ id }) => (id.endsWith('-lock') && id !== 'stuck-lock' ? id : [])).sort()).toEqual(ids);
});

it('answer --list counts the problems of the page, and lists missing safeguards apart', async () => {
  const root = service(`${NEWS}\n${LOOP}`);
  const list = async () => (await fallacies(root, 'answer', '--list')).stdout;
  expect(await page(root)).toContain('2 problems open');
  expect(await list()).toMatch(/^Problems \(2\)[^]+^Safeguards that were not seen \(\d\)[^]+no-breaker/m);
  await fallacies(root, 'answer', 'no-timeout', '--owner', 'shop');
  expect(await page(root)).toContain('2 problems open');
  expect(await list()).toMatch(/^Problems \(2, not listing 1 with an owner/m);
});
