import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { listedOn, type Review } from '../../checklist/index.ts';
import { readListed } from '../../checklist/page/listed.ts';
import { pageRecord, seenTokens } from '../../checklist/answers/record/index.ts';
import { answersText } from '../support/answer-project.ts';
import { commitAll } from '../support/git-repository.ts';
import { openRecord } from '../support/open-record.ts';
import { editJoin, JOIN, placesOf, placesProject, reviewOf, statesOf } from '../support/places-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { PLAIN_CALLS } from '../support/two-services.ts';

const [STOCK, PRICES] = [17, 20].map((line) => `dismiss:plaintext@src/join.js:${line}`);
const ADDED = 'added-g3-1a2b3c4d';
const project = () => placesProject({ 'src/join.js': JOIN + PLAIN_CALLS });
let minute = 0;

/** A file from today's page. */
async function saved(root: string, answers: Record<string, object>, by?: string) {
  return savedFrom(await reviewOf(root), root, answers, by);
}

function savedFrom(review: Review, root: string, answers: Record<string, object>, by = 'Ann') {
  const seen = seenTokens(review, root);
  const isNew = (id: string) => id === ADDED && !review.reviewerRisks?.some((risk) => risk.id === id);
  const entries = Object.entries(answers).map(([id, said]) => ({
    id,
    ...said,
    seen: seen(isNew(id) ? 'added' : id),
    listed: listedOn(review),
  }));
  return { page: { repository: review.repository.name }, by, saved: new Date(Date.UTC(2027, 0, 1, 9, minute++)).toISOString(), entries };
}

/** Also checks that a second import changes nothing, and has the same conflicts. */
async function imported(root: string, file: object, conflicts = 0) {
  const first = await answerBatch(root, file);
  expect(first.code, first.stderr).toBe(conflicts > 0 ? 1 : 0);
  const once = answersText(root);
  for (const { stdout } of [first, await answerBatch(root, file)])
    expect(stdout.match(/Not recorded/g) ?? [], stdout).toHaveLength(conflicts);
  expect(answersText(root)).toBe(once);
  return first.stdout;
}

const record = async (root: string, answers: Record<string, object>, by?: string) => imported(root, await saved(root, answers, by));
const openLines = async (root: string, problem = 'plaintext') =>
  (await reviewOf(root)).pageProblems.find(({ id }) => id === problem)?.places.map(({ at }) => at.line) ?? [];

it('dismisses the places that the page showed, where they are now, and no new or changed one', async () => {
  const root = project();
  const file = await saved(root, { 'dismiss:plaintext': { dismissed: 'The mesh encrypts' } });
  editJoin(root, "app.get('/stock'", "app.get('/new', async () => {\n  await fetch('http://10.0.0.3/new');\n});\n$&");
  editJoin(root, '.2/prices', '.2/cards');
  expect(await imported(root, file, 1)).toContain('Its code has changed');
  expect(await openLines(root)).toEqual([17, 23]);
});

it("keeps each place's reason, both chairs and the owner in a problem's one entry", async () => {
  const root = project();
  await record(root, { plaintext: { owner: 'ops' } }, 'Cy');
  const files = [
    await saved(root, { [STOCK]: { dismissed: 'Public; no secret' } }),
    await saved(root, { [PRICES]: { dismissed: 'A tunnel' } }, 'Bo'),
  ];
  const withdrawal = await saved(root, { [PRICES]: { withdrawn: true } }, 'Bo');
  const rival = await saved(root, { [STOCK]: { dismissed: 'Mine' } }, 'Di');
  for (const file of files) await imported(root, file);
  expect((await reviewOf(root)).triage).toMatchObject([{ dismissed: 'Public; no secret; A tunnel', by: 'Ann and Bo', owner: 'ops' }]);
  await imported(root, withdrawal);
  expect(await imported(root, rival, 1)).toContain(`--overwrite ${STOCK}`);
  await answerBatch(root, rival, '--overwrite', STOCK);
  expect((await reviewOf(root)).triage).toMatchObject([{ dismissed: 'Mine', by: 'Di', owner: 'ops' }]);
  expect(await openLines(root)).toEqual([20]);
});

it('corrects and reopens a dismissal, and the outcome knows what that leaves open', async () => {
  const root = project();
  const meeting = { verdict: 'approved' };
  const steps = [
    [{ [STOCK]: { dismissed: 'Pubilc' }, plaintext: { owner: 'ops' } }, 'Pubilc', [20]],
    [{ 'dismissal:plaintext': { dismissed: 'Public' } }, 'Public', [20]],
    [{ 'dismissal:plaintext': { remove: true }, [PRICES]: { dismissed: 'A tunnel' } }, 'A tunnel', [17]],
    [{ 'dismissal:plaintext': { remove: true } }, undefined, [17, 20]],
    [{ 'dismiss:plaintext': { dismissed: 'All' }, [PRICES]: { dismissed: 'One' } }, 'One; All', []],
  ] as const;
  for (const [answers, reason, lines] of steps) {
    await record(root, { ...answers, meeting });
    const review = await reviewOf(root);
    expect([review.triage[0].dismissed, review.triage[0].owner, await openLines(root)]).toEqual([reason, 'ops', lines]);
    expect(readListed(/listed: (\S+)/.exec(answersText(root))[1]).open).toEqual(readListed(listedOn(review)).open);
  }
});

it('replaces a stale dismissal without reviving its other places, and never a cover', async () => {
  const root = project();
  await record(root, { 'dismiss:plaintext': { dismissed: 'Public' } });
  editJoin(root, '.2/prices', '.2/cards');
  expect(await record(root, { [PRICES]: { dismissed: 'Public' }, 'dismissal:plaintext': { remove: true } })).toContain(
    'replaces the stale',
  );
  expect(await openLines(root)).toEqual([17]);
  await record(root, { [ADDED]: { title: 'No TLS' } });
  await fallacies(root, 'answer', 'plaintext', '--covered-by', ADDED);
  expect(await imported(root, await saved(root, { [STOCK]: { dismissed: 'Public' } }), 1)).toContain('covers it');
});

it('follows a dismissed finding to its renamed file, renews it when it is stale, and reopens it', async () => {
  const root = project();
  const moved = path.join(root, 'src/sales.js');
  const finding = async () => (await reviewOf(root)).findings.find(({ location }) => /orders|sales/.test(location.path)).fingerprint;
  const dismissal = async () => saved(root, { [`dismiss:no-timeout@${await finding()}`]: { dismissed: 'A proxy' } });
  const file = await dismissal();
  renameSync(path.join(root, 'src/orders.js'), moved);
  await imported(root, file);
  expect(await openLines(root, 'no-timeout')).toEqual([17, 20]);
  writeFileSync(moved, readFileSync(moved, 'utf8').replace('\n}', '\n  return 1;\n}'));
  await imported(root, await dismissal());
  expect(await openLines(root, 'no-timeout')).toEqual([17, 20]);
  await record(root, { [`dismissal:${await finding()}`]: { remove: true } });
  expect(await openLines(root, 'no-timeout')).toContain(2);
});

it.each(['src/join.js:999', 'the gateway', '../outside.js:1'])(
  'keeps a risk that was added at %s, and takes a better location',
  async (location) => {
    const root = project();
    const risk = { title: 'See [no/file.js:3]', severity: 'high', owner: 'ops', due: '2999-01-01' };
    const [wrong, right] = [
      await saved(root, { [ADDED]: { ...risk, location } }),
      await saved(root, { [ADDED]: { ...risk, location: 'join.js:6' } }),
    ];
    expect(await imported(root, wrong)).toContain('without a place');
    const [recorded] = (await reviewOf(root)).reviewerRisks ?? [];
    expect(recorded).toMatchObject({ id: ADDED, guideline: 3, what: risk.title, owner: 'ops', due: risk.due });
    expect(recorded.reason).toContain(location);
    await imported(root, right);
    expect((await reviewOf(root)).reviewerRisks).toMatchObject([{ number: 1, at: { path: 'src/join.js', line: 6 } }]);
    await record(root, { [ADDED]: { remove: true } }, 'Bo');
    expect((await reviewOf(root)).closedRisks).toMatchObject([{ what: risk.title, owner: 'ops', outcome: { by: 'Bo' } }]);
  },
);

it.each(['its places', 'itself', 'both'])("corrects and withdraws another chair's risk through %s", async (way) => {
  const root = project();
  const places = placesOf(await reviewOf(root)).flatMap(({ id, at }) => ([6, 11].includes(at.line) && at.path === 'src/join.js' ? id : []));
  await fallacies(root, 'answer', ...places, '--risk', 'Half doen', '--by', 'Bo');
  const ids = [...(way === 'itself' ? [] : places), ...(way === 'its places' ? [] : ['half-doen'])];
  const toAll = (said: object) => Object.fromEntries(ids.map((id) => [id, said]));
  await record(root, toAll({ title: 'Half done', severity: 'low', owner: 'ops', due: '2999-01-01' }));
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([
    { number: 1, what: 'Half done', severity: 'low', due: '2999-01-01', count: 2 },
  ]);
  await record(root, toAll({ remove: true }), 'Cy');
  expect([(await reviewOf(root)).reviewerRisks ?? [], new Set(await statesOf(root))]).toEqual([[], new Set(['open'])]);
});

it("closes a reviewer's risk with its texts, which a later file can undo", async () => {
  const root = project();
  await fallacies(root, 'answer', '--risk', 'Lost', '--severity', 'high', '--reason', 'Long story');
  const [withdrawal, undo] = [
    await saved(root, { lost: { remove: true } }),
    await saved(root, { lost: { title: 'Lost', severity: 'high' } }),
  ];
  await imported(root, withdrawal);
  expect((await reviewOf(root)).closedRisks).toMatchObject([{ reason: 'Long story', outcome: { status: 'rejected' } }]);
  await imported(root, undo);
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([{ reason: 'Long story' }]);
});

it('assigns a problem beside the dismissal of one place, but not of the last one', async () => {
  const root = project();
  const [stock, owner, prices] = [
    await saved(root, { [STOCK]: { dismissed: 'Public' } }),
    await saved(root, { plaintext: { owner: 'ops' } }, 'Cy'),
    await saved(root, { [PRICES]: { dismissed: 'A tunnel' } }, 'Bo'),
  ];
  for (const file of [stock, owner]) await imported(root, file);
  expect(await imported(root, prices, 1)).toMatch(/kept: +owner "ops", by .*\n.*\n.*assigned after the page was made/);
  await answerBatch(root, prices, '--overwrite', PRICES);
  expect(await openLines(root)).toEqual([]);
});

it('names an owner whose problem ends between two people who each dismiss a part', async () => {
  const root = project();
  const [stock, both] = [
    await saved(root, { [STOCK]: { dismissed: 'Public' } }),
    await saved(root, { plaintext: { owner: 'ops' }, [PRICES]: { dismissed: 'A tunnel' } }, 'Bo'),
  ];
  await imported(root, stock);
  expect(await imported(root, both, 1)).toMatch(/"Public"[^]+owner "ops"[^]+Every place of the problem is dismissed/);
});

it('signs and orders files without a name, or asks for one', async () => {
  const root = project();
  const browser = 'b0123456789abcdef';
  const [first, second] = [
    { ...(await saved(root, { [STOCK]: { dismissed: 'One' } }, '')), browser },
    { ...(await saved(root, { [STOCK]: { dismissed: 'Two' } }, '')), browser },
  ];
  const ofImporter = await saved(root, { [STOCK]: { dismissed: 'Three' } }, 'checkout team');
  await imported(root, first);
  await imported(root, second);
  await imported(root, first, 1);
  await imported(root, ofImporter, 1);
  expect((await answerBatch(root, { ...first, browser: 'a\nb' })).stderr).toContain("'browser' is damaged");
  const review = await reviewOf(root);
  expect(review.triage).toMatchObject([{ dismissed: 'Two', by: 'checkout team' }]);
  expect(pageRecord(review, root).receipts).toContainEqual({ from: [browser], saved: second.saved, refused: [] });
  writeFileSync(path.join(root, 'design-review.yml'), 'version: 1\n');
  expect((await answerBatch(root, first)).stderr).toContain('Add --by NAME');
  expect((await answerBatch(root, first, '--by', 'Di')).code).toBe(0);
});

it("refuses another subject's token, and keys that the subject does not take", async () => {
  const root = project();
  const file = await saved(root, { [STOCK]: { dismissed: 'One' }, [ADDED]: { title: 'Two' } });
  const [line, risk] = file.entries;
  const before = answersText(root);
  const wrong = [
    { ...line, id: PRICES },
    { ...line, places: ['src/join.js:20'] },
    { ...line, location: 'a.js:1' },
    { ...line, dismissed: ' ' },
    { ...risk, id: 'lost' },
    { ...risk, title: '', owner: 'ops' },
  ];
  for (const entry of wrong) expect((await answerBatch(root, { ...file, entries: [entry] })).code).toBe(1);
  expect(answersText(root).replace(/\n+imports:[^]*/, '\n')).toBe(before);
});

it('deletes a risk only for the chair who raised it, if nobody else has touched it', { timeout: 300_000 }, async () => {
  const ENDINGS = ['fine', 'clear', 'withdraw', 'fixed', 'accepted', 'rejected'] as const;
  const chair = fc.constantFrom('Ann', 'Bo');
  const touches = fc.array(fc.tuple(chair, fc.constantFrom('owner', 'title', 'command')), { maxLength: 2 });
  const root = project();
  const answers = openRecord(root);
  const importTwice = async (said: Record<string, object>, by?: string) => {
    const file = savedFrom(await answers.review(), root, said, by);
    expect((await answers.importPage(file)).conflicts).toEqual([]);
    const once = answers.text();
    expect([(await answers.importPage(file)).conflicts, answers.text()]).toEqual([[], once]);
  };
  const empty = answersText(root);
  const [{ id: place }] = placesOf(await answers.review());
  const property = fc.property(fc.boolean(), touches, chair, fc.constantFrom(...ENDINGS), async (isAdded, steps, last, ending) => {
    const isAtPlace = ending === 'fine' || ending === 'clear';
    answers.setText(empty);
    await importTwice({
      [isAdded && !isAtPlace ? ADDED : place]: { title: 'Lost', severity: 'critical', owner: 'ops', due: '2999-01-01' },
    });
    const id = (await answers.review()).reviewerRisks[0].id;
    for (const [index, [by, key]] of steps.entries()) {
      if (key === 'command') await answers.answer({ id, owner: `team ${index}`, by });
      else await importTwice({ [id]: { [key]: `Text ${index}` } }, by);
    }
    const { what, owner, due, by } = { ...(await answers.review()).reviewerRisks[0] };
    expect(by).toBe(steps.findLast(([, key]) => key === 'title')?.[0] ?? 'Ann');
    const takesBack = isAtPlace || ending === 'withdraw';
    const outcome = { outcome: ending, why: 'Agreed', ...(ending === 'accepted' && { expires: '2999-01-01' }) };
    await importTwice(
      { [isAtPlace ? place : id]: ending === 'fine' ? { dismissed: 'Safe' } : takesBack ? { remove: true } : outcome },
      last,
    );
    const { reviewerRisks = [], closedRisks = [] } = await answers.review();
    const isAlone = last === 'Ann' && steps.every(([who]) => who === 'Ann') && steps.at(-1)?.[1] !== 'command';
    const closed = { id, what, owner, due, by, severity: 'critical', outcome: { by: last, status: takesBack ? 'rejected' : ending } };
    expect([reviewerRisks, closedRisks]).toMatchObject([[], takesBack && isAlone ? [] : [closed]]);
  });
  await fc.assert(property, {
    numRuns: Number(process.env.PROPERTY_RUNS ?? 25),
    seed: 132,
    endOnFailure: true,
    examples: [
      [true, [], 'Ann', 'withdraw'],
      [false, [], 'Ann', 'fine'],
      [true, [['Bo', 'title']], 'Bo', 'withdraw'],
      [
        false,
        [
          ['Bo', 'command'],
          ['Ann', 'title'],
        ],
        'Ann',
        'withdraw',
      ],
    ],
  });
});

it('keeps a plain no as a closed risk when its place is found fine', async () => {
  const root = project();
  const id = placesOf(await reviewOf(root))[0].id;
  await fallacies(root, 'answer', id, '--answer', 'no', '--why', 'Half done', '--owner', 'ops', '--by', 'Bo');
  await record(root, { [id]: { dismissed: 'A sweep' } });
  expect((await reviewOf(root)).closedRisks).toMatchObject([
    { what: 'Half done', by: 'Bo', owner: 'ops', outcome: { by: 'Ann', why: 'A sweep' } },
  ]);
});

it("reports an acceptance that has ended, and keeps another chair's outcome", async () => {
  const root = project();
  await record(root, { [ADDED]: { title: 'Lost' } });
  await imported(root, await saved(root, { [ADDED]: { outcome: 'accepted', why: 'Rare', expires: '2001-01-01' } }), 1);
  const late = await saved(root, { [ADDED]: { title: 'Lost', severity: 'low' } }, 'Cy');
  await record(root, { [ADDED]: { outcome: 'fixed' } }, 'Bo');
  await imported(root, late, 1);
  expect((await reviewOf(root)).closedRisks).toMatchObject([{ severity: 'medium', outcome: { status: 'fixed', by: 'Bo' } }]);
});

it.each([
  [[], 'import', '\n\nimport', 'src/join.js:19, which was line 17', [19]],
  [[], '.1/stock', '.1/items', 'src/join.js:17 has changed since the page', []],
  [['src/join.js'], 'import', '\nimport', "today's src/join.js:17: app.get", [17]],
])('follows the line of an added risk, or says what it cites (%#)', async (uncommitted, from, to, note, lines) => {
  const root = commitAll(project());
  const file = await saved(root, { [ADDED]: { title: 'Lost', location: 'join.js:17' } });
  const { commit } = (await reviewOf(root)).repository;
  editJoin(root, from, to);
  expect(await imported(root, { ...file, page: { ...file.page, commit, uncommitted } })).toContain(note);
  expect((await reviewOf(root)).reviewerRisks[0].citations.map(({ line }) => line)).toEqual(lines);
});
