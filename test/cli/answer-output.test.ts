import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { answerProject, riskFlags } from '../support/answer-project.ts';
import { GIT_ENV, write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';

const draft = (cwd: string, entries: unknown, ...argv: readonly string[]) =>
  runCli(['answer', '--stdin', '--by', 'agent', '--proposed', ...argv], { cwd, analyse, env: GIT_ENV, stdin: JSON.stringify(entries) });
const risk = (title: string, severity = 'low') => ({ risk: title, severity, reason: 'It ties [src/sync.js:2].' });
const CONCLUSION = [
  { recommendation: 'Ship it.' },
  { system: 'A sync.' },
  { scope: 'No tests.' },
  ...Array.from({ length: 10 }, (_, index) => ({ guideline: index + 1, rating: 'unknown', why: 'Unread.', next: 'Read it.' })),
];

describe('the summary of a batch', () => {
  it('has counts and labels, and says once that the drafts await the team', async () => {
    const root = answerProject();
    const { stdout, stderr } = await draft(root, [
      risk('Cursor skips rows'),
      { dependency: 'Order API', role: 'Orders', outage: 'No sync.' },
      { id: 'no-timeout', dismiss: 'A proxy.' },
      ...CONCLUSION,
    ]);
    expect(stderr).toBe('');
    expect(stdout.split('\n')).toEqual([
      'Recorded 1 risk (R1), 1 dependency (Order API), 10 ratings (G1–G10), 3 parts of the conclusion (recommendation, system, scope), 1 answer to a problem (no-timeout).',
      '',
      'The review is complete: nothing is missing from its conclusion.',
      'The team has yet to confirm 16 drafts: see `fallacies answer --drafts`.',
      '',
    ]);
    const review = await fallacies(root, 'review');
    expect(review.stderr).toMatch(/^warning: [^\n]*The team has yet to confirm 16 drafts[^\n]*\n$/);
  });

  it('stays short for 40 risks, and keeps their notes and outcomes', async () => {
    const root = answerProject();
    await draft(root, [risk('First'), ...CONCLUSION]);
    const risks = Array.from({ length: 40 }, (_, index) => risk(`Fault ${index}`, index === 2 ? 'low' : 'high'));
    expect((await draft(root, risks)).stdout.split('\n')).toEqual([
      'Recorded 40 risks (R2–R41).',
      '  note on R2–R41: It shares src/sync.js:2 with the risk R1 (a draft): First',
      '',
      'The review is not complete. Still missing (1):',
      '  - The high risks R2, R3, R5–R41 are in no decision or action. Add each to the `risks` of one.',
      'The team has yet to confirm 54 drafts: see `fallacies answer --drafts`.',
      '',
    ]);
    const { stdout } = await draft(root, [
      { id: 'R2', severity: 'low' },
      { id: 'R3', fixed: true },
      { id: 'R4', fixed: true },
    ]);
    expect(stdout).toMatch(/^Updated 1 risk \(R2\)\.\nUpdated 2 risks \(R3, R4\): proposed to be fixed\.\n/);
    expect((await draft(root, { id: 'R5', severity: 'low' })).stdout).toMatch(/^Updated R5 as a draft, citing src\/sync\.js:2\.\n/);
  });

  it('leaves the entries of the JSON whole', async () => {
    const { stdout } = await draft(answerProject(), [risk('One'), risk('Two')], '--json');
    expect((JSON.parse(stdout) as { entries: unknown }).entries).toEqual([
      { action: 'recorded', ids: ['one'], label: 'R1', proposed: true, places: ['src/sync.js:2'] },
      { action: 'recorded', ids: ['two'], label: 'R2', proposed: true, places: ['src/sync.js:2'] },
    ]);
  });
});

it('--list prints checklist items with --checklist and in JSON, and otherwise counts them', async () => {
  const root = answerProject();
  const list = async (...argv: readonly string[]) => (await fallacies(root, 'answer', '--list', ...argv)).stdout;
  const { open } = JSON.parse(await list('--json')) as { open: { kind: string }[] };
  const { length } = open.filter(({ kind }) => kind === 'item');
  const item = /^ {2}\d+\.\d+ {2}/gm;
  const text = await list();
  expect(text).toContain(`Checklist items (${length}) need no answer. Add --checklist`);
  expect(text).not.toMatch(item);
  expect((await list('--checklist')).match(item)).toHaveLength(length);
  expect(await fallacies(root, 'answer', '--checklist')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('needs --list') as string,
  });
});

describe('a cited file', () => {
  const markup = (head: string) => `${head}\n<password>hunter2</password>\n`;

  it.each([
    ['public/index.html', markup('<!DOCTYPE html>')],
    ['pom.xml', markup('<?xml version="1.0"?>')],
    ['src/german.ts', markup('<?xml version="1.0"?>')],
    ['keys.txt', 'user\0order is the key, and hunter2\n'.repeat(20)],
  ])('can be %s, is not quoted, and goes stale when it changes', async (file, text) => {
    const root = answerProject({ [file]: text });
    expect(await fallacies(root, 'answer', ...riskFlags('Leak', `${file}:2`), '--proposed')).toMatchObject({ code: 0 });
    for (const argv of [['answer', '--drafts'], ['review'], ['review', '--json'], ['review', '--format', 'html']]) {
      const { stdout } = await fallacies(root, ...argv);
      expect(stdout).toContain(file);
      expect(stdout).not.toContain('hunter2');
    }
    await fallacies(root, 'answer', 'R1', '--confirm');
    expect((await fallacies(root, 'check', '--show', 'risks')).stdout).toContain(`${file}:2`);
    expect((await fallacies(root, 'answer', '--list')).stdout).not.toContain('Entries wh');
    write(root, file, text.replaceAll('hunter2', 'other'));
    expect((await fallacies(root, 'answer', '--list')).stdout).toContain('Entries whose cited lines changed');
  });

  it('cannot be binary', async () => {
    const root = answerProject({ 'logo.png': '\u0089PNG\0\0\0\rIHDR\n\0' });
    const { code, stderr } = await fallacies(root, 'answer', ...riskFlags('Leak', 'logo.png:1'));
    expect([code, stderr]).toEqual([2, expect.stringContaining('cannot be read as text')]);
  });
});

it.each([
  ['answer', 'Record a risk:', '--severity'],
  ['check', 'Set the exit code:', '--fail-on'],
])('%s --help groups its options by task', async (command, heading, flag) => {
  const groups = (await runCli([command, command === 'answer' ? '--help-all' : '--help'])).stdout.split('\n\n');
  expect(groups.find((group) => group.startsWith(heading))).toContain(flag);
  expect(Math.max(...groups.map((group) => group.match(/^ {2}-/gm)?.length ?? 0))).toBeLessThanOrEqual(10);
});
