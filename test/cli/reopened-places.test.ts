import { describe, expect, it } from 'vitest';
import { SIGNED } from '../support/answer-project.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { edit, GUARD, jobsProject, ORDER, PAYOUTS, REPORTS } from '../support/jobs-project.ts';
import { JOIN, placesProject } from '../support/places-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';

const SHOW = ['--new-since', 'HEAD', '--show', 'places'];
const dropGuard = (root: string) => edit(root, 'src/handlers.js', GUARD, '');
const addWrite = (root: string) => edit(root, 'src/main.js', '  return order;', '  await db.ledger.create({ data: {} });\n  return order;');

async function answered() {
  const root = commitAll(jobsProject());
  await fallacies(root, 'answer', PAYOUTS, REPORTS, '--dismiss', 'Safe to repeat');
  await fallacies(root, 'answer', ORDER, '--dismiss', 'A sweep repairs it');
  return commitAll(root);
}

async function listed(root: string, ...flags: string[]) {
  const report = await checkJson(root, ...SHOW, ...flags);
  expect(violations('findings', report)).toEqual([]);
  return report.places.map(({ at, reopened, changed = [] }) =>
    [reopened ? 'reopened' : 'new', ...[at, ...changed].map(({ path, line }) => `${path}:${line}`)].join(' '),
  );
}

describe('check --show places', () => {
  it.each<[string, (root: string) => unknown, string[]]>([
    ['a further write', addWrite, [`reopened ${ORDER} ${ORDER}`]],
    ['an edited handler in another file', dropGuard, [`reopened ${PAYOUTS} src/handlers.js:2`]],
    ['a renamed function', (root) => edit(root, 'src/main.js', 'placeOrder', 'createOrder'), [`reopened ${ORDER} ${ORDER}`]],
    ['a removed answer', (root) => fallacies(root, 'answer', ORDER, '--remove'), [`reopened ${ORDER}`]],
    ['a comment', (root) => edit(root, 'src/handlers.js', GUARD, `  // Once.\n${GUARD}`), []],
    ['answers that cannot be read', (root) => write(root, 'design-review.yml', `${SIGNED}hotspots: 3\n`), []],
  ])('lists what is reopened by %s', async (_name, change, expected) => {
    const root = await answered();
    await change(root);
    expect(await listed(root)).toEqual(expected);
  });

  it('leaves out a place that is rechecked, or was stale at the base', async () => {
    const root = await answered();
    addWrite(root);
    commitAll(root);
    edit(root, 'src/main.js', 'placeOrder', 'createOrder');
    dropGuard(root);
    await fallacies(root, 'answer', PAYOUTS, '--rechecked');
    expect(await listed(root)).toEqual([]);
  });

  it('lists a staged change to a handler', async () => {
    const root = await answered();
    dropGuard(root);
    git(root, 'add', '-A');
    addWrite(root);
    expect(await listed(root, '--staged')).toEqual([`reopened ${PAYOUTS} src/handlers.js:2`]);
  });

  it('marks it in every format, and does not fail the run', async () => {
    const root = await answered();
    dropGuard(root);
    const why = 'Reopened: the code at src/handlers.js:2 has changed';
    for (const [flags, ...texts] of [
      [
        '--format=terminal',
        'reopened hotspot',
        'answer ID --rechecked',
        '0 new hotspots for the review in the changed files; 1 hotspot reopened',
      ],
      ['--quiet', 'reopened hotspot'],
      ['--format=compact', `${PAYOUTS}:24: note:`],
      ['--format=github', 'title=fallacies/reopened-place', '--rechecked'],
      ['--format=markdown', 'Reopened hotspot'],
    ]) {
      const { code, stdout } = await fallacies(root, 'check', ...SHOW, flags);
      expect(code).toBe(0);
      for (const text of [why, ...texts]) expect(stdout.replaceAll('\\', '').replace(/\s+/g, ' ')).toContain(text);
    }
  });

  it('takes a place as new during a merge only if neither side has it', async () => {
    const route = (name: string) => JOIN.slice(JOIN.indexOf('app.post'), JOIN.indexOf("app.post('/guest")).replaceAll('member', name);
    const root = commitAll(placesProject());
    git(root, 'checkout', '-b', 'theirs');
    edit(root, 'src/join.js', "app.post('/member", `${route('owner')}app.post('/member`);
    commitAll(root);
    git(root, 'checkout', 'main');
    edit(root, 'src/join.js', 'app.listen', `${route('tenant')}app.listen`);
    commitAll(root);
    git(root, 'merge', '--no-commit', 'theirs');
    edit(root, 'src/join.js', 'app.listen', `${route('visitor')}app.listen`);
    expect((await checkJson(root, ...SHOW)).places.map(({ text }) => text)).toEqual([expect.stringContaining('visitors')]);
  });
});
