import { describe, expect, it } from 'vitest';
import { seenTokens } from '../../checklist/answers/record/seen-tokens.ts';
import { answersText, SIGNED } from '../support/answer-project.ts';
import { equalCalls, writeCalls, type PlacedCall } from '../support/equal-calls.ts';
import { git } from '../support/git-repository.ts';
import { placesOf, reviewOf } from '../support/places-project.ts';
import { answerBatch, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const SEED = Number(process.env.PROPERTY_SEED ?? 1);
const reasonOf = ({ id }: PlacedCall) => `Reason-${id}-end`;
const labelsOf = (calls: PlacedCall[]) => calls.map(({ at, file }) => `${at} ${file.edit} ${file.shape} ${file.kind}`);

it('tells old findings from new ones at each gate', async () => {
  const { before, after } = equalCalls(SEED, ['fetch']);
  const [root, rule] = [scratch(), ['--rule', 'require-timeout']];
  writeCalls(root, before);
  for (const command of ['init -q', 'add -A', 'commit -qm before']) git(root, ...command.split(' '));
  await fallacies(root, 'baseline', ...rule);
  const calls = writeCalls(root, after);
  git(root, 'add', 'src');
  const gates = [await reported(root, ...rule), await reported(root, ...rule, '--no-baseline', '--new-since', 'HEAD')];
  await fallacies(root, 'baseline', '--prune', ...rule);
  // In one function, nothing tells a call from its copy to the same peer.
  const certain = calls.filter(({ file }) => file.shape !== 'branch' || file.edit !== 'copy');
  for (const shown of [...gates, await reported(root, ...rule)])
    expect(labelsOf(certain.filter(({ at }) => shown.includes(at)))).toEqual(labelsOf(certain.filter(({ isNew }) => isNew)));
  await fallacies(root, 'baseline', ...rule);
  expect(await reported(root, ...rule)).toEqual([]);
});

/** By `path:line`: the id under which the page answers it, the answer that it shows, and whether that counts. */
async function shownIn(root: string) {
  const review = await reviewOf(root);
  const evidence = review.guidelines.flatMap(({ items }) => items.flatMap((item) => item.evidence));
  const shown = new Map<string, { id: string; reason?: string; counts: boolean }>();
  for (const { path, line, risk, fingerprint } of evidence.filter(({ rule }) => rule === 'require-timeout')) {
    const entry = review.triage?.find(({ target }) => target?.at.path === path && target.at.line === line);
    shown.set(`${path}:${line}`, { id: `dismiss:${risk}@${fingerprint}`, reason: entry?.dismissed, counts: entry?.status === 'applied' });
  }
  for (const { id, at, note = '', state } of placesOf(review).filter(({ kind }) => kind === 'keyless-payment'))
    shown.set(`${at.path}:${at.line}`, { id, reason: /Reason-\w+-end/.exec(note)?.[0], counts: state === 'settled' });
  return { review, of: ({ at }: PlacedCall) => shown.get(at) };
}

const typed = (_: string, calls: PlacedCall[]) => Promise.resolve(calls.map((call) => ({ id: call.at, dismiss: reasonOf(call) })));

async function savedPage(root: string, calls: PlacedCall[]) {
  const { review, of } = await shownIn(root);
  const tokenOf = seenTokens(review, root);
  const entries = calls.map((call) => ({ id: of(call).id, seen: tokenOf(of(call).id), dismissed: reasonOf(call) }));
  return { page: { repository: review.repository.name }, by: 'Ann', saved: new Date().toISOString(), entries };
}

describe('answers stay with their calls', () => {
  it.each([
    ['typed', typed, false],
    ['saved by the page', savedPage, false],
    ['saved by the page, and imported after the edits', savedPage, true],
  ])('%s', async (_, batchOf, isLate) => {
    const { before, after } = equalCalls(SEED, ['fetch', 'payment']);
    const root = scratch({ '.git/': '', 'design-review.yml': SIGNED });
    async function record(batch: unknown) {
      const { code, stdout, stderr } = await answerBatch(root, batch);
      expect(code, stderr).toBe(0);
      expect(stdout).not.toMatch(/It replaces|Not recorded/);
    }
    const original = writeCalls(root, before);
    const first = await batchOf(root, original);
    if (!isLate) await record(first);
    const open = writeCalls(root, after).filter(({ isFixed }) => !isFixed);
    if (isLate) await record(first);

    const added = open.filter(({ isNew }) => isNew);
    const untouched = open.filter(
      (call) => call.file.shape !== 'branch' && call.file.edit !== 'rename' && !(call.isNew ?? call.logs ?? call.hasOption),
    );
    async function expectSettled(settled: PlacedCall[]) {
      const { of } = await shownIn(root);
      expect(labelsOf(open.filter((call) => ![undefined, reasonOf(call)].includes(of(call).reason)))).toEqual([]);
      expect(labelsOf(settled.filter((call) => !of(call).counts))).toEqual([]);
      const reopened = open.filter((call) => call.hasOption && of(call).reason === reasonOf(call) && !of(call).counts);
      expect(labelsOf(reopened)).toEqual(labelsOf(open.filter(({ hasOption }) => hasOption)));
    }
    await expectSettled(untouched);

    const stored = answersText(root);
    const refused = await answerBatch(root, [...(await typed(root, added)), { id: 'src/app.js:1', dismiss: 'No place' }]);
    expect([refused.code, answersText(root)]).toEqual([2, stored]);

    await record(await batchOf(root, added));
    await expectSettled([...untouched, ...added]);
    expect(labelsOf([...original, ...added].filter((call) => !answersText(root).includes(reasonOf(call))))).toEqual([]);
  });
});
