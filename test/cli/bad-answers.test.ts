import { chmodSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { pageRecord, seenTokens } from '../../checklist/answers/record/index.ts';
import { faultOf } from '../../checklist/index.ts';
import { answersText, SIGNED } from '../support/answer-project.ts';
import { write } from '../support/git-repository.ts';
import { openRecord } from '../support/open-record.ts';
import { placesOf, placesProject, reviewOf } from '../support/places-project.ts';
import { answerBatch } from '../support/real-cli.ts';

const ADDED = 'added-g3-1a2b3c4d';

/** Gives a function that makes a saved file from today's page. */
async function pageOf(root: string) {
  const review = await reviewOf(root);
  const seen = seenTokens(review, root);
  const fileOf = (answers: Record<string, object>) => ({
    page: { repository: review.repository.name },
    by: 'Ann',
    saved: '2026-02-01T09:00:00.000Z',
    entries: Object.entries(answers).map(([id, said]) => ({ id, seen: seen(id === ADDED ? 'added' : id), ...said })),
  });
  return { fileOf, place: placesOf(review)[0].id };
}

it.each([
  [
    'dismiss:no-timeout',
    { dismissed: 'no' },
    /dismiss:no-timeout at src\/orders\.js:2\n {2}yours: dismissed "no", by Ann\n {2}Say why this is no problem/,
  ],
  ['no-timeout', { due: 'soon' }, /Give a whole date, or delete it\./],
  [ADDED, { title: ' ', owner: 'ops' }, /Say what can go wrong\./],
  // Only the attempt to record it finds this fault.
  [ADDED, { title: 'No runbook', outcome: 'fixed', expires: '2099-01-31' }, /`expires` needs `outcome: accepted`/],
  ['G2', { rating: 'met', seen: 'x' }, /G2 is damaged/],
])('records the other answers, and names the bad one to %s', async (id, said, message) => {
  const root = placesProject();
  const file = (await pageOf(root)).fileOf({ G1: { rating: 'met' }, [id]: said, G4: { rating: 'partly' } });
  const { code, stdout, stderr } = await answerBatch(root, file);
  expect([code, stdout, stderr]).toEqual([1, expect.stringMatching(message), '']);
  const [review, once] = [await reviewOf(root), answersText(root)];
  expect([review.progress.rated, pageRecord(review, root).receipts[0].refused]).toEqual([2, [{ id }]]);
  expect([(await answerBatch(root, file)).code, answersText(root)]).toEqual([1, once]);
});

it('leaves out only the answer that the file cannot take', async () => {
  const root = placesProject({ 'design-review.yml': `${SIGNED}guidelines:\n  "2": &same\n    rating: met\n  "3": *same\n` });
  const file = (await pageOf(root)).fileOf(Object.fromEntries(['G1', 'G2', 'G4', 'G5'].map((id) => [id, { rating: 'partly' }])));
  const { code, stdout } = await answerBatch(root, file);
  expect([code, stdout.match(/Not recorded.*/g), stdout]).toEqual([1, ['Not recorded: G2'], expect.stringContaining('anchor')]);
  expect((await reviewOf(root)).guidelines.slice(0, 5).map(({ rating }) => rating.rating)).toEqual([
    'partly',
    'met',
    'met',
    'partly',
    'partly',
  ]);
});

it('blames no answer for a file that cannot be written', async () => {
  const root = placesProject();
  const file = (await pageOf(root)).fileOf({ G1: { rating: 'met' } });
  chmodSync(path.join(root, 'design-review.yml'), 0o444);
  expect(await answerBatch(root, file)).toMatchObject({ code: 2, stdout: '', stderr: expect.stringContaining('read-only') as string });
});

it('records every text that the page lets pass, and no other', { timeout: 600_000 }, async () => {
  const root = placesProject();
  const [{ fileOf, place }, record] = [await pageOf(root), openRecord(root)];
  const awkward = [
    'no',
    'Yes.',
    'n',
    'null',
    '~',
    '4.6',
    'R1',
    'G4',
    'meeting',
    'no-timeout',
    'a'.repeat(32),
    '!',
    '\uFFFD',
    '\ud800',
    '\0',
    'a, b',
  ];
  // The page saves a text on one line, with single spaces.
  const text = fc
    .oneof(fc.constantFrom(...awkward), fc.string({ unit: 'binary', maxLength: 6 }), fc.string({ maxLength: 6 }))
    .map((typed) => typed.replace(/\s+/g, ' ').trim());
  const property = fc.property(text, async (words) => {
    write(root, 'design-review.yml', SIGNED);
    const answers = [
      ['dismiss:no-timeout', { dismissed: words }, { judgement: 'dismiss', why: words }],
      [place, { title: words || 'Untitled', owner: words }, { title: words || 'Untitled', owner: words }],
      [ADDED, { title: words, location: words }, { title: words, location: words }],
      ['G1', { rating: 'met', why: words }, { why: words }],
    ] as const;
    const { conflicts } = await record.importPage(fileOf(Object.fromEntries(answers.map(([id, said]) => [id, said]))));
    expect(conflicts.map(({ advice }) => advice)).toEqual(answers.flatMap(([, , given]) => faultOf(given)?.message ?? []));
  });
  await fc.assert(property, {
    numRuns: Number(process.env.PROPERTY_RUNS ?? 40),
    seed: 237,
    examples: awkward.map((one) => [one]),
    endOnFailure: true,
  });
});

it('leaves out an added risk that only the batch refuses, and keeps a second one', async () => {
  const root = placesProject();
  const file = (await pageOf(root)).fileOf({ [ADDED]: { title: 'No runbook', outcome: 'fixed', expires: '2099-01-31' } });
  file.entries.push({ id: 'added-g3-5e6f7a8b', seen: file.entries[0].seen, title: 'No backup' });
  const { code, stdout } = await answerBatch(root, file);
  expect([code, stdout.match(/Not recorded/g).length, answersText(root).includes('No backup')]).toEqual([1, 1, true]);
});
