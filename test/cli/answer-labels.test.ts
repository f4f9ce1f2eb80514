import { execSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { answerProject, answersText, riskFlags, SIGNED } from '../support/answer-project.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { answerBatch, checkJson, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const FILE = 'design-review.yml';

async function answer(root: string, ...args: readonly string[]) {
  const { code, stdout, stderr } = await fallacies(root, 'answer', ...args);
  expect(code, stderr).toBe(0);
  return stdout;
}

async function refusal(root: string, ...args: readonly string[]) {
  const before = answersText(root);
  const { code, stderr } = await fallacies(root, 'answer', ...args);
  expect([code, answersText(root)]).toEqual([2, before]);
  return stderr;
}

async function withRisks(...titles: readonly string[]) {
  const root = answerProject();
  for (const title of titles) await answer(root, ...riskFlags(title));
  return root;
}

const labels = async (root: string) =>
  (await checkJson(root, '--show', 'risks')).reviewerRisks?.map(({ number = 0, id }) => `R${number} ${id}`).sort();
const warnings = async (root: string) => (await fallacies(root, 'review', '--json')).stderr;

type Commands = readonly (readonly string[])[];

/** Whether git merged the branches by itself. A conflict is resolved by keeping both sides. */
async function merged(root: string, ours: Commands, theirs: Commands) {
  commitAll(root);
  for (const [name, commands] of Object.entries({ theirs, ours })) {
    git(root, 'checkout', '-b', name, 'main');
    for (const command of commands) await answer(root, ...command);
    git(root, 'commit', '-am', name);
  }
  try {
    git(root, 'merge', '--no-edit', 'theirs');
    return true;
  } catch {
    write(root, FILE, answersText(root).replace(/^[<=>]{7}.*\n/gm, ''));
    return false;
  }
}

describe('the label of a removed entry', () => {
  it('goes to no other risk, and the texts that use it are named', async () => {
    const root = await withRisks('Slow', 'Charged twice');
    await answer(root, '--recommendation', 'R2 blocks the launch.');
    expect(await answer(root, 'R2', '--remove')).toContain('still mention R2: recommendation');
    expect(await answer(root, ...riskFlags('Typo'))).toContain('typo (R3)');
    for (const args of [
      ['R2', '--fixed'],
      ['r2', ...riskFlags('Other')],
      ['R1', '--duplicate-of', 'R2'],
      ['--action', 'Fix', '--risks', 'R2'],
    ])
      expect(await refusal(root, ...args)).toMatch(/R2 was charged-twice.*from R4/i);
    write(root, FILE, answersText(root).replace(/^risks:.*\n/m, '$&  - { title: Typed, severity: low }\n'));
    expect(await labels(root)).toEqual(['R1 slow', 'R3 typo', 'R4 typed']);
  });

  it('can return with its own entry', async () => {
    const root = await withRisks('Slow');
    await answer(root, 'R1', '--remove');
    await answer(root, 'R1', ...riskFlags('Slow'));
    expect(await labels(root)).toEqual(['R1 slow']);
    expect(await warnings(root)).not.toContain('R1');
    await answer(root, 'R1', '--remove');
    expect(answersText(root).match(/retired/g)).toHaveLength(1);
  });

  it.each([
    ['--decision', 'D'],
    ['--action', 'A'],
  ])('goes to no other %s', async (flag, letter) => {
    const root = answerProject();
    await answer(root, flag, 'First');
    await answer(root, `${letter}1`, '--remove');
    expect(await answer(root, flag, 'Second')).toContain(`(${letter}2)`);
  });

  it.each([
    ['no numbers', 'version: 1\nrisks:\n- title: A\n  severity: low\n  reason: |\n    # retired R7: text\n- title: B\n  severity: low'],
    ['CRLF', 'version: 1\r\nrisks:\r\n  - title: A\r\n    severity: low\r\n  - title: B\r\n    severity: low\r\n'],
    ['a flow list', 'version: 1\nrisks: [{ title: A, severity: low }, { title: B, severity: low }]\n'],
    ['JSON', '{"version": 1, "risks": [{"title": "A", "severity": "low"}, {"title": "B", "severity": "low"}]}'],
  ])('stays retired in a file with %s', async (_, text) => {
    const root = answerProject({ [FILE]: text });
    await answer(root, 'R2', '--remove');
    await answer(root, ...riskFlags('C'));
    await answer(root, 'R1', '--remove');
    await answer(root, 'R3', '--remove');
    await answer(root, ...riskFlags('D'));
    expect(await labels(root)).toEqual(['R4 d']);
    expect(answersText(root).match(/retired R[1-3]/g)).toHaveLength(3);
    expect(Object.keys(parse(answersText(root)) as object)).toEqual(['version', 'risks']);
  });

  it('stays retired when two branches remove different entries, without a conflict', async () => {
    const root = await withRisks('A', 'B', 'C');
    expect(await merged(root, [['R1', '--remove']], [['R3', '--remove']])).toBe(true);
    await answer(root, ...riskFlags('D'));
    expect(await labels(root)).toEqual(['R2 b', 'R4 d']);
  });
});

describe('a label that two entries claim', () => {
  it('is refused with their ids, also after other commands, until a person settles it', async () => {
    const root = await withRisks('First');
    await merged(
      root,
      [
        [...riskFlags('Older'), '--proposed'],
        ['R2', '--confirm'],
      ],
      [riskFlags('Newer')],
    );
    for (const args of [
      ['R2', '--dismiss', 'No.'],
      ['R2', ...riskFlags('Third')],
      ['R1', '--duplicate-of', 'R2'],
      ['no-timeout', '--covered-by', 'R2'],
    ])
      expect(await refusal(root, ...args)).toMatch(/R2 is claimed by (?:older and newer|newer and older)/);
    expect(await warnings(root)).toContain('older is shown as R3, because newer is R2 too');

    await answer(root, 'older', '--owner', 'pay');
    await answer(root, ...riskFlags('Third'));
    expect(await labels(root)).toEqual(['R1 first', 'R2 newer', 'R3 older', 'R4 third']);
    expect(await refusal(root, 'R2', '--fixed')).toContain('claimed by newer and older');
    expect(await warnings(root)).toContain('newer is R2, as older was');

    write(root, FILE, answersText(root).replace(/.*# retired R2.*\n/, ''));
    expect(await answer(root, 'R2', '--fixed')).toContain('newer');
  });

  it('is refused if the other branch has removed its entry', async () => {
    const root = await withRisks('First');
    await merged(root, [riskFlags('Added'), ['R2', '--remove']], [riskFlags('Other')]);
    expect(await refusal(root, 'R2', '--fixed')).toContain('claimed by other and added');
  });

  it('names no risk where it was typed into the file', async () => {
    const risks = ['A', 'B'].map((title) => `  - { title: ${title}, number: 1, severity: low }\n`).join('');
    const root = scratch({
      'package.json': '{}',
      'a.js': '',
      [FILE]: `${SIGNED}risks:\n${risks}actions:\n  fix: { action: Fix, risks: R1 }\n`,
    });
    expect(await warnings(root)).toMatch(/b is shown as R2[^]*The action fix names R1/);
  });
});

it('keeps the label of a draft that a confirmed text uses', async () => {
  const batch = (...titles: string[]) => titles.map((risk, index) => ({ id: `R${index + 1}`, risk, severity: 'low', reason: 'x' }));
  const root = answerProject();
  await answerBatch(root, batch('A', 'B'), '--proposed');
  await answer(root, '--recommendation', 'R2 blocks the launch.');
  for (const titles of [
    ['B', 'A'],
    ['A', 'C'],
  ])
    expect((await answerBatch(root, batch(...titles), '--proposed')).stderr).toContain('R2 is already the risk b');
  expect(await labels(root)).toEqual(['R1 a', 'R2 b']);
});

describe('a duplicate', () => {
  const DUPLICATE = ['two', '--duplicate-of', 'one'];
  const OF_ANALYSIS = ['two', '--duplicate-of', 'no-timeout'];

  it.each([
    [DUPLICATE, ['one', '--dismiss', 'Only a log line.'], 'which was closed without it'],
    [DUPLICATE, ['one', '--fixed'], 'which was closed without it'],
    [DUPLICATE, ['one', '--accept', 'Rare.', '--expires', '2999-01-01'], 'which was closed without it'],
    [DUPLICATE, ['one', '--duplicate-of', 'three'], 'which was closed without it'],
    [DUPLICATE, ['one', '--remove'], 'but no other risk has that id'],
    [DUPLICATE, ['one', '--severity', 'low'], 'which may lack its severity'],
    [DUPLICATE, ['two', '--severity', 'critical'], 'which may lack its severity'],
    [OF_ANALYSIS, ['no-timeout', '--dismiss', 'A proxy.'], 'which was closed without it'],
    [OF_ANALYSIS, ['two', '--severity', 'critical'], 'which may lack its severity'],
  ])('by %j is open after a merge with %j, and closed if that follows it', async (ours, theirs, warning) => {
    const start = async () => {
      const root = answerProject();
      for (const title of ['One', 'Two', 'Three']) await answer(root, ...riskFlags(title), '--severity', 'medium');
      return root;
    };
    const root = await start();
    expect(await merged(root, [ours], [theirs])).toBe(true);
    await answer(root, 'two', '--fix', 'Add a key.');
    expect(await labels(root)).toContain('R2 two');
    expect(await warnings(root)).toContain(warning);
    expect(await answer(root, '--list')).toContain('two is a duplicate of');
    await answer(root, 'two', '--dismiss', 'Harmless too.');
    expect(await labels(root)).not.toContain('R2 two');

    const inSequence = await start();
    for (const command of [ours, theirs]) await answer(inSequence, ...command);
    expect(await labels(inSequence)).not.toContain('R2 two');
    expect(await warnings(inSequence)).not.toContain('duplicate');
  });

  it('is critical and open, although the low risk that it was folded into was dismissed on another branch', async () => {
    const root = answerProject();
    await answer(root, ...riskFlags('One'), '--severity', 'low');
    await answer(root, ...riskFlags('Two'), '--severity', 'critical');
    expect(await merged(root, [DUPLICATE], [['one', '--dismiss', 'Only a log line.']])).toBe(true);
    for (const flags of [['--fixed'], ['--remove']]) {
      await answer(root, 'one', ...flags);
      expect((await checkJson(root, '--show', 'risks')).reviewerRisks).toMatchObject([{ id: 'two', severity: 'critical' }]);
    }
  });

  it.each([
    ['2020-01-01', undefined],
    ['2020-01-02', undefined],
    ['2020-01-03', ['R2 two']],
  ])('of an earlier release, dated %s, with a kept risk that was closed on 2020-01-02, leaves open: %j', async (date, open) => {
    const one = '  - { title: One, severity: high, outcome: fixed, outcomeOn: 2020-01-02 }\n';
    const two = `  - { title: Two, severity: high, outcome: rejected, duplicateOf: one, outcomeOn: ${date} }\n`;
    const root = answerProject({ [FILE]: `${SIGNED}risks:\n${one}${two}` });
    const listed = async () => ((await labels(root))?.length ? labels(root) : undefined);
    expect(await listed()).toEqual(open);
    await answer(root, 'one', '--why', 'Done.');
    await answer(root, 'two', '--why', 'The same.');
    expect(await listed()).toEqual(open);
  });
});

it('warns of a draft that repeats a risk which another branch rejected', async () => {
  const root = await withRisks('Slow');
  await merged(root, [['R1', '--risk', 'Stale', '--dismiss', 'No.']], [[...riskFlags('Stale'), '--proposed']]);
  expect(await warnings(root)).toContain('The draft stale repeats the rejected risk slow');
});

it('prints `git diff` commands that work in a clone without the reviewed commit', async () => {
  const root = commitAll(answerProject());
  git(root, 'checkout', '-b', 'review');
  git(root, 'commit', '--allow-empty', '-m', 'own');
  await answer(root, ...riskFlags());
  await answer(root, '--recommendation', 'Fix R1.');
  git(root, 'commit', '-am', 'review');
  git(root, 'checkout', 'main');
  git(root, 'merge', '--squash', 'review');
  git(root, 'commit', '-m', 'squashed');
  const clone = scratch({});
  git(clone, 'clone', '--no-local', '--single-branch', root, '.');
  write(clone, 'src/sync.js', 'export function next(rows) {\n  return rows.at(-2).updatedAt;\n}\n');
  const { diff, open } = JSON.parse(await answer(clone, '--list', '--format', 'json')) as { diff: string; open: { diff?: string }[] };
  const run = (command = '') => execSync(command, { cwd: clone, encoding: 'utf8' });
  expect(run(open[0]?.diff)).toContain('+  return rows.at(-2)');
  expect(run(diff)).toMatch(/^ src\/sync\.js.*\n 1 file changed/);
});
