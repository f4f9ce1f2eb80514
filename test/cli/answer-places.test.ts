import { renameSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { answersText, RELEASE, riskFlags, SIGNED } from '../support/answer-project.ts';
import { editJoin, LEAVE, placesOf, placesProject, reviewOf, statesOf } from '../support/places-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';

async function answer(root: string, ...argv: string[]) {
  const { code, stdout, stderr } = await fallacies(root, 'answer', ...argv);
  expect(code, stderr).toBe(0);
  return stdout;
}

it.each([
  [['--dismiss', 'Safe'], 'settled'],
  [['--accept', 'Rare', '--expires', '2999-01-01'], 'settled'],
  [['--covered-by', 'R1'], 'risk'],
  [['--risk', 'Half done'], 'risk'],
])('answers each place by id or line with %j, and removes the answer', async (flags, state) => {
  const root = placesProject();
  await answer(root, ...riskFlags('Known', 'src/join.js:1'));
  const names = [placesOf(await reviewOf(root))[0].id.slice(0, 8), 'src/join.js:11', 'src/lock.js:2'];
  for (const name of names) await answer(root, name, ...flags);
  expect(await statesOf(root)).toEqual([state, state, state]);
  for (const name of names) await answer(root, name, '--remove');
  expect(await statesOf(root)).toEqual(['open', 'open', 'open']);
});

it('records one risk for a place, and says what it assumed', async () => {
  const root = placesProject();
  expect(await answer(root, 'src/join.js:6', '--risk', 'Half done')).toContain('medium by default');
  await answer(root, 'src/join.js:6', '--risk', 'Half done', '--severity', 'high');
  expect((await reviewOf(root)).reviewerRisks).toMatchObject([{ severity: 'high', guideline: 7, at: { path: 'src/join.js', line: 6 } }]);
});

it('lists the places in the order of the page', async () => {
  const root = placesProject();
  const listed = (JSON.parse(await answer(root, '--list', '--json')) as { open: { kind: string; ids: string[] }[] }).open.flatMap(
    ({ kind, ids }) => (kind === 'hotspot' ? ids : []),
  );
  expect(listed).toEqual(placesOf(await reviewOf(root)).map(({ id }) => id.slice(0, 8)));
});

it('dismisses a finding by its line', async () => {
  const root = placesProject();
  const { location } = (await reviewOf(root)).findings.find(({ rule }) => rule === 'require-timeout') ?? expect.unreachable();
  const line = `${location.path}:${location.start.line}`;
  await answer(root, line, '--dismiss', 'A proxy');
  expect((await reviewOf(root)).triage).toMatchObject([{ dismissed: 'A proxy', status: 'applied' }]);
  expect(await answer(root, line, '--remove')).toContain('Removed');
});

it.each([
  ['src/lock.js:1', /has 2 hotspots.*\n +[\da-f]{8} .*\n +[\da-f]{8} /],
  ['src/join.js:4', /nearest lines: 6/],
])('writes nothing for %s', async (line, message) => {
  const root = placesProject({
    'src/lock.js': (RELEASE + RELEASE.replace('free', 'other').replaceAll('store', 'cache')).replaceAll('\n', ' '),
  });
  expect(await fallacies(root, 'answer', line, '--dismiss', 'Safe')).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(message) as string,
  });
  expect(answersText(root)).toBe(SIGNED);
});

it('asks again when the function changes, and follows a rename', async () => {
  const root = placesProject();
  await answer(root, 'src/join.js:6', 'src/join.js:11', '--dismiss', 'Safe');
  editJoin(root, 'res.end()', 'res.sendStatus(201)');
  expect(await statesOf(root)).toEqual(['open', 'settled', 'open']);
  expect(await answer(root, '--list')).toMatch(/The answer 'Fine' to hotspot [\da-f]{8} is stale/);
  await answer(root, 'src/join.js:6', '--rechecked');
  renameSync(path.join(root, 'src/join.js'), path.join(root, 'src/enrol.js'));
  expect(await statesOf(root)).toEqual(['settled', 'settled', 'open']);
});

it('tells a team that only rates how far it is', async () => {
  expect(await answer(placesProject(), 'G4', '--rating', 'met', '--why', 'No clocks')).toBe(
    'Recorded G4.\nProgress: 3 hotspots to judge, 10 questions open, 1 of 10 guidelines rated, no outcome yet.\n',
  );
});

describe('a place that stands for two hotspots', () => {
  const POOLS = `import { Pool } from 'pg';
const orders = new Pool({ connectionString: process.env.ORDERS_URL, connectionTimeoutMillis: 2000 });
const users = new Pool({ connectionString: process.env.USERS_URL, connectionTimeoutMillis: 2000 });
orders.on('error', console.error);
users.on('error', console.error);
export const ping = () => Promise.all([orders.query('SELECT 1'), users.query('SELECT 1')]);\n`;
  const poolPlaces = async (root: string) => placesOf(await reviewOf(root)).filter(({ kind }) => kind === 'url-timeout');

  async function joinedPlace() {
    const root = placesProject({ 'src/pools.js': POOLS });
    const [place] = await poolPlaces(root);
    expect(place.members).toHaveLength(1);
    return { root, place };
  }

  it.each([
    ['id', ['--dismiss', 'Safe'], 'settled'],
    ['id', ['--risk', 'Queries hang'], 'risk'],
    ['src/pools.js:2', ['--dismiss', 'Safe'], 'settled'],
    ['src/pools.js:2', ['--accept', 'Rare', '--expires', '2999-01-01'], 'settled'],
    ['src/pools.js:2', ['--covered-by', 'R1'], 'risk'],
    ['src/pools.js:3', ['--risk', 'Queries hang'], 'risk'],
  ])('is answered whole by %s with %j, and opened whole by its line', async (name, flags, state) => {
    const { root, place } = await joinedPlace();
    await answer(root, ...riskFlags('Known', 'src/join.js:1'));
    await answer(root, name === 'id' ? place.id : name, ...flags);
    expect(await poolPlaces(root)).toMatchObject([{ id: place.id, members: place.members, state }]);
    await answer(root, name === 'id' ? 'src/pools.js:2' : name, '--remove');
    expect(await poolPlaces(root)).toEqual([place]);
  });

  it('splits when --answer names one hotspot', async () => {
    const { root, place } = await joinedPlace();
    await answer(root, place.id, '--answer', 'yes', '--why', 'Safe');
    const states = Object.fromEntries((await poolPlaces(root)).map(({ at, state }) => [at.line, state]));
    expect(states).toEqual({ 2: 'settled', 3: 'open' });
  });
});

it.each(['before', 'after'])("keeps a member's own answer that comes %s that of its place in a batch", async (order) => {
  const root = placesProject({ 'src/join.js': LEAVE });
  const { id, members = [] } = placesOf(await reviewOf(root))[0] ?? expect.unreachable();
  const [member = ''] = members;
  const entries = [
    { id: member, answer: 'no', why: 'A player returns' },
    { id, dismissed: 'A team may be empty' },
  ];
  expect((await answerBatch(root, order === 'before' ? entries : entries.toReversed())).code).toBe(0);
  const states = Object.fromEntries(placesOf(await reviewOf(root)).map((place) => [place.id, place.state]));
  expect(states).toMatchObject({ [id]: 'settled', [member]: 'risk' });
});
