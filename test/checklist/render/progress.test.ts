import { describe, expect, it } from 'vitest';
import type { Review } from '../../../checklist/index.ts';
import { LISTS_RISKS, riskToken } from '../../../checklist/page/listed.ts';
import { write } from '../answers/shop.ts';
import { edit } from '../../support/jobs-project.ts';
import { answerBatch, fallacies } from '../../support/real-cli.ts';
import { violations } from '../../support/schemas.ts';
import { seatShop } from '../../support/seat-shop.ts';

const SOLD_TWICE = ['sold-twice', '--risk', 'A seat is sold twice', '--severity', 'high', '--reason', 'Nothing locks the row'];
const ACCEPT = ['--accept', 'Rare', '--expires', '2090-01-31'];

function shop(...code: Parameters<typeof seatShop>) {
  const root = seatShop(...code);
  const run = async (...argv: string[]) => {
    const result = await fallacies(root, ...argv);
    expect(result.code, result.stderr).toBe(0);
    return result.stdout;
  };
  const review = async () => JSON.parse(await run('review', '--json')) as Review;
  const brief = async () => (await run('review', '--format', 'brief')).replace(/\s+/g, ' ');
  return { root, run, review, brief };
}

describe('an assigned problem', () => {
  it.each(['no-timeout', 'src/main.js:10'])('%s is no longer found once it is fixed, and keeps its owner', async (id) => {
    const { root, run, review } = shop();
    await run('answer', id, '--owner', 'pricing', '--due', '2020-01-31');
    edit(root, 'src/main.js', "/today'", "/today', { signal: AbortSignal.timeout(900) }");
    const { stdout, stderr } = await fallacies(root, 'review', '--format', 'md');
    expect(stdout).toMatch(/no longer found.*pricing/);
    expect(stdout + stderr).not.toMatch(/needs attention|orphaned|overdue|warning/);
    expect((await review()).triage).toMatchObject([{ status: 'orphaned', noLongerFound: {} }]);
  });

  it('is not done if its call was only edited', async () => {
    const { root, run } = shop();
    await run('answer', 'src/main.js:10', '--owner', 'pricing');
    edit(root, 'src/main.js', "/today'", "/now', { headers: {} }");
    expect(await run('review', '--format', 'md')).not.toContain('no longer found');
  });
});

it.each([
  ['no-timeout', { rules: { 'require-timeout': 'off' } }],
  ['src/main.js:10', { rules: { 'require-timeout': 'off' } }],
  ['no-timeout', { overrides: [{ files: ['src/main.js'], rules: { 'require-timeout': 'off' } }] }],
])('%s is not fixed by the settings %j', async (id, settings) => {
  const { root, run, review } = shop();
  await run('answer', id, '--owner', 'pricing');
  await run('answer', '--meeting', 'approved');
  write(root, 'fallacies.config.json', JSON.stringify(settings));
  const { triage, conclusion } = await review();
  expect(triage[0].noLongerFound).toBeUndefined();
  expect(triage[0].problem).toContain('require-timeout did not run');
  expect(conclusion.meeting.since.fixed).toBeUndefined();
});

describe('after an outcome', () => {
  const CALL = "await fetch(listener.url, { method: 'POST' });";
  const ANNOUNCE = `app.post('/announce', async function announce(req, res) {
  for (const listener of req.body.listeners) {
    ${CALL}
  }
  await fetch('https://api.stripe.com/v1/charges', { method: 'POST', body: req.body });
  res.end();
});`;

  it('added timeouts are fixes, and make nothing else at their calls new', async () => {
    const { root, run, review, brief } = shop(ANNOUNCE);
    await run('answer', '--meeting', 'approved');
    for (const option of ["method: 'POST' }", 'body: req.body }'])
      edit(root, 'src/main.js', option, `signal: AbortSignal.timeout(5000), ${option}`);
    expect(await brief()).toContain('No open problem or hotspot is new or reopened since. 2 places were fixed.');
    expect(violations('review', await review())).toEqual([]);
  });

  it('a new call is new, although a like one was fixed', async () => {
    const route = (name: string, options = '') =>
      `app.get('/${name}', async function ${name}(req, res) { res.json(await fetch(req.query.url${options})); });`;
    const { root, run, review } = shop(route('first'));
    await run('answer', '--meeting', 'approved');
    edit(root, 'src/main.js', route('first'), `${route('first', ', { signal: AbortSignal.timeout(5000) }')}\n${route('second')}`);
    expect((await review()).conclusion.meeting.since.problems).toContainEqual(expect.objectContaining({ id: 'no-timeout' }));
  });

  it.each([
    ['a renamed function', 'function announce', 'function tell', false],
    ['options that cannot be read', "{ method: 'POST' }", 'globalThis.options', false],
    ['a copy of a call', CALL, `${CALL}\n${CALL}`, true],
    ['another address', 'listener.url', '`https://relay.acme.dev/${listener.id}`', true],
  ])('nothing is fixed by %s', async (_name, from, to, isNew) => {
    const { root, run, review } = shop(ANNOUNCE);
    await run('answer', '--meeting', 'approved');
    edit(root, 'src/main.js', from, to);
    const { fixed, problems } = (await review()).conclusion?.meeting?.since ?? { problems: [] };
    expect([fixed, problems.length > 0]).toEqual([undefined, isNew]);
  });

  it('a reopened risk and a new one are changes, but not one that was raised with it', async () => {
    const { root, run, review, brief } = shop();
    await run('answer', ...SOLD_TWICE, '--fixed');
    await answerBatch(root, [
      { meeting: 'approved' },
      { id: 'src/main.js:6', risk: 'Half booked' },
      { id: '4.6', answer: 'no', why: 'Skew' },
    ]);
    expect((await review()).conclusion.meeting.since).toEqual({ problems: [], places: [] });
    await run('answer', 'R1', '--reopen');
    expect(await brief()).toContain('Since that meeting, 1 risk appeared or reopened.');
    await run('answer', '--risk', 'No drill', '--severity', 'low', '--reason', 'Never tried');
    expect(await run('review', '--format', 'md')).toMatch(/sold twice.*high risk.*reopened.*\n.*No drill.*low risk.*new/);
    await run('answer', '--meeting', 'approved');
    expect((await review()).conclusion.meeting.since.risks).toBeUndefined();
  });

  it('that lists no risks, none is called new or unchanged', async () => {
    const { root, run, review, brief } = shop();
    await run('answer', ...SOLD_TWICE);
    await run('answer', '--meeting', 'approved');
    for (const token of [LISTS_RISKS, riskToken('sold-twice')]) edit(root, 'design-review.yml', token, '');
    expect(await brief()).toContain('is new or reopened since. This outcome does not record which risks were open.');
    expect(violations('review', await review())).toEqual([]);
  });

  const ignored = `// fallacies-ignore-next-line require-timeout -- Rare by @ops until 2090-01-31
app.get('/tax', async (req, res) => res.sendStatus((await fetch('https://tax.example.com/')).status));`;

  it.each([
    ['a risk', '', [...SOLD_TWICE, ...ACCEPT], '1 risk'],
    ['a place', '', ['src/main.js:6', ...ACCEPT], '1 hotspot'],
    ['an item', '', ['1.1', ...ACCEPT], '1 problem'],
    ['the only place of a problem', ignored, ['src/main.js:10', '--dismiss', 'A proxy'], '1 problem'],
    ['a further place of a problem', ignored, ['no-timeout', '--owner', 'ops'], '1 problem'],
  ])('merge counts the expired acceptance of %s as a new review does', async (_name, code, answer, news) => {
    const { root, run } = shop(code);
    await run('answer', ...answer);
    await run('answer', '--meeting', 'approved');
    write(root, 'old.json', await run('review', '--json'));
    write(root, 'new.json', await run('review', '--json', '--date', '2090-02-01'));
    const counts = (page: string) => /\*\*[^*]* open \\?\(.*?\*\*/.exec(page)?.[0];
    const merged = await run('merge', 'old.json', '--date', '2090-02-01');
    expect(merged).toContain(`Since that meeting, ${news} appeared or reopened`);
    expect(await run('merge', 'new.json', '--date', '2090-02-01')).toContain(counts(merged));
    expect(await run('merge', 'old.json', '--date', '2090-01-31')).not.toContain('Since that meeting');
  });
});

it.each([
  [[], 'high'],
  [['--severity', 'low'], 'low'],
])('a risk raised at a high problem with %j is %s, and names that problem', async (flags, severity) => {
  const { run, review } = shop(`app.post('/webhooks/paid', async (req, res) => {
  await db.query('UPDATE wallets SET balance = balance + $2 WHERE id = $1', [req.body.user, req.body.amount]);
  res.end();
});`);
  const problem = (await review()).openWork.find(({ at }) => at.line === 13);
  const printed = await run('answer', 'src/main.js:13', '--risk', 'A wallet is credited twice', ...flags);
  expect(printed).toContain(`It covers the high problem "${problem.title}" (${problem.id}) at src/main.js:13.`);
  expect((await review()).reviewerRisks).toMatchObject([{ severity, stakes: 'money' }]);
});

it.each(['getPDFByUserIDAndOrgID.js', 'getPDFByUserIDAndOrgID/index.js'])('masking a route leaves the path src/%s whole', async (file) => {
  const { run } = shop(`import { report } from './${file}';\napp.get('/getPDFByUserIDAndOrgID', report);`, {
    [`src/${file}`]: 'export async function report(req, res) { res.json(await (await fetch(process.env.PDF)).json()); }',
  });
  const json = await run('review', '--json');
  expect(json).toContain(`"src/${file}"`);
  expect(json).toContain('GET /…');
  expect(json).not.toContain('src/…');
});
