import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { GIT_ENV } from '../support/git-repository.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const PAY = `export async function pay(order) {
  const total = order.price * order.count;
  await ledger.charge(order.account, total);
  return total;
}
`;
const MAIL = `export async function mail(order) {
  const text = render(order);
  await mailer.send(order.email, text);
}
`;
const RISK = { severity: 'high', reason: 'No key.' };

/** Commits a review of two files, then rewrites the first and adds a line to the second. */
async function changedReview({ file = 'pay.js', flags = [] as string[], entries = [] as object[] } = {}) {
  const root = scratch({ 'package.json': '{}', [file]: PAY, 'mail.js': MAIL });
  const sh = (script: string) => execFileSync('sh', ['-ec', script], { cwd: root, env: GIT_ENV, encoding: 'utf8' });
  const commit = 'git add -A; git -c user.name=Ada -c user.email=ada@example.invalid commit -qm change';
  sh(`git init -q; ${commit}`);
  const risks = [
    { ...RISK, id: 'mailed', risk: 'Mailed twice', place: ['mail.js:2-3'] },
    { ...RISK, id: 'paid', risk: 'Paid twice', owner: 'payments', place: [`${file}:3 charges`, 'mail.js:2-3 mails'] },
  ];
  expect(await answerBatch(root, [...risks, ...entries], '--by', 'Ada', ...flags)).toMatchObject({ code: 0 });
  sh(commit);
  writeFileSync(
    path.join(root, file),
    'export const a = 1;\nexport const b = 2;\nexport const c = 3;\nexport const debit = () => bank.take();\n',
  );
  writeFileSync(path.join(root, 'mail.js'), MAIL.replace('\n', '\n  log(1);\n'));
  sh(commit);
  const answer = (...argv: string[]) => fallacies(root, 'answer', ...argv);
  const list = async () => JSON.parse((await answer('--list', '--json')).stdout) as { diff: string; open: { diff?: string }[] };
  const stored = () => parse(readFileSync(path.join(root, 'design-review.yml'), 'utf8')) as { risks: { id: string; proposed?: true }[] };
  return { root, sh, answer, list, stored, paid: () => stored().risks.find(({ id }) => id === 'paid') };
}

it.each([
  ['stale', []],
  ['draft', ['--proposed']],
])('lists a %s risk with a lost place first, and repairs that place alone', async (kind, flags) => {
  const { answer, list, paid } = await changedReview({ flags });
  const changedPlaces = [
    { place: 'pay.js:3', change: 'lost', note: 'charges' },
    { place: 'mail.js:3-4', change: 'surroundings' },
  ];
  expect((await list()).open.slice(0, 2)).toMatchObject([
    { kind, ids: ['paid'], change: 'lost', places: ['mail.js:3-4'], changedPlaces },
    { kind, ids: ['mailed'], change: 'surroundings' },
  ]);
  expect((await answer('--list')).stdout).toMatch(
    /cited lines changed, or may have \(1\).*--fixed[^]+pay\.js:3 \(lost\); charges[^]+Entries where only[^]+Mailed twice[^]+Checklist items/,
  );
  expect((await answer('paid', '--fix', 'Add a key.')).stdout).toContain('citing pay.js:3 (lost)');
  expect((await answer('paid', '--confirm')).stderr).toContain('--move-place');

  await answer('paid', '--rechecked', '--move-place', 'pay.js:3=pay.js:4', '--by', 'agent');
  expect(paid()).toMatchObject({
    by: 'Ada',
    owner: 'payments',
    places: [
      { at: 'pay.js:4', note: 'charges' },
      { at: 'mail.js:3-4', note: 'mails' },
    ],
  });
  expect(paid()?.proposed === true).toBe(kind === 'draft');
  expect((await list()).open.filter(({ diff }) => diff)).toMatchObject([{ ids: ['mailed'] }]);
});

it.each([
  ['the reviewed commit', [{ recommendation: 'Add keys.' }], /^git diff [\da-f]+ -- /],
  ["the file's history", [], /^git diff "\$\(git log /],
])('prints a working diff command from %s for a path with shell syntax', async (_name, entries, start) => {
  const { sh, list } = await changedReview({ file: "[id]/it's $(echo a);.js", entries });
  const { open, diff } = await list();
  expect(open[0]?.diff).toMatch(start);
  expect(sh(open[0]?.diff ?? '')).toMatch(/^- +await ledger\.charge[^]+^\+ +log\(1\)/m);
  expect(sh(diff)).toContain('mail.js');
});

it('moves an inline citation, and keeps the other keys of a reworded rating', async () => {
  const rating = { rating: 'not met', holds: 'Bounded.', gaps: 'No key [pay.js:3].', risks: ['paid'] };
  const { answer, stored } = await changedReview({ entries: [{ guideline: 3, ...rating }] });
  await answer('G3', '--move-place', 'pay.js:3=pay.js:4');
  await answer('G3', '--rechecked', '--rating', 'partly');
  expect(stored()).toMatchObject({ guidelines: { 3: { ...rating, rating: 'partly', places: [{ at: 'pay.js:4', inline: 'pay.js:3' }] } } });
});

it('leaves a proposed outcome proposed after --rechecked', async () => {
  const { answer, paid } = await changedReview();
  await answer('paid', '--fixed', '--proposed', '--by', 'agent');
  expect(await answer('paid', '--rechecked', '--remove-place', 'pay.js:3')).toMatchObject({ code: 0 });
  expect(paid()).toMatchObject({ outcome: 'fixed', outcomeProposed: true });
});

it('refuses an invalid --move-place, and writes nothing', async () => {
  const { answer, stored } = await changedReview();
  const before = stored();
  const problems = { 'pay.js:3': 'takes OLD=NEW', 'pay.js:1=pay.js:4': 'does not cite', 'pay.js:3=pay.js:9': 'does not exist' };
  for (const [move, problem] of Object.entries(problems)) expect((await answer('paid', '--move-place', move)).stderr).toContain(problem);
  expect(stored()).toEqual(before);
});

it('refuses a reworded text that repeats a lost citation, until its place is moved', async () => {
  const { answer } = await changedReview({ entries: [{ guideline: 3, rating: 'not met', gaps: 'No key [pay.js:3].' }] });
  const reworded = ['G3', '--rechecked', '--gaps', 'Still no key [pay.js:3].'];
  expect((await answer(...reworded)).stderr).toContain('add --move-place pay.js:3=NEW');
  expect(await answer(...reworded, '--move-place', 'pay.js:3=pay.js:3')).toMatchObject({ code: 0 });
});

it('names whoever rechecked a rating, beside its tick and in the byline', async () => {
  const { answer, root } = await changedReview({
    entries: [{ recommendation: 'Wait.' }, { guideline: 3, rating: 'not met', why: 'No key.' }],
  });
  await answer('G3', '--rechecked', '--rating', 'partly', '--by', 'agent');
  const { stdout } = await fallacies(root, 'review', '--format', 'md');
  expect(stdout).toContain('☑ agent');
  expect((await fallacies(root, 'review', '--format', 'summary')).stdout).toContain('☑ agent 3. Retries');
  expect(stdout).toContain('confirmed by Ada or agent');
});

it('lists a risk that is proposed as fixed only with the closed risks, and asks for no recheck', async () => {
  const { answer, root } = await changedReview({ entries: [{ recommendation: 'Wait.' }] });
  expect(await answer('paid', '--fixed', '--proposed', '--by', 'agent')).toMatchObject({ code: 0 });
  const { stdout, stderr } = await fallacies(root, 'review', '--format', 'md');
  const [open, closed] = stdout.split('Appendix: closed risks');
  expect(open).not.toContain('Paid twice');
  expect(closed).toMatch(/Paid twice.*proposed as fixed/);
  expect(stderr).not.toContain('paid needs a recheck');
});
