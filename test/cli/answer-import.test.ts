import { renameSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { seenTokens } from '../../checklist/answers/record/seen-tokens.ts';
import { answersText, SIGNED } from '../support/answer-project.ts';
import { openRecord } from '../support/open-record.ts';
import { editJoin, placesOf, placesProject, reviewOf, statesOf } from '../support/places-project.ts';
import { answerBatch, fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const RUNS = Number(process.env.PROPERTY_RUNS ?? 40);

/** A number stands for the place at that position of the page. */
async function saved(root: string, entries: { id: string | number }[], page?: Review) {
  const review = page ?? (await reviewOf(root));
  const seen = seenTokens(review, root);
  const named = entries.map((entry) => ({ ...entry, id: placesOf(review)[Number(entry.id)]?.id ?? String(entry.id) }));
  return { page: { repository: review.repository.name }, by: 'Ada', entries: named.map((entry) => ({ ...entry, seen: seen(entry.id) })) };
}

const EDITS: Record<string, (root: string) => void> = {
  none: () => undefined,
  shifted: (root: string) => editJoin(root, /^/, '// A comment\n\n'),
  renamed: (root: string) => renameSync(path.join(root, 'src/join.js'), path.join(root, 'src/enrol.js')),
  changed: (root: string) => editJoin(root, 'res.end()', 'res.sendStatus(201)'),
  gone: (root: string) => editJoin(root, /app\.post[^]*?\n\}\);\n/, ''),
};

it('loses no answer, replaces none, and changes nothing the second time', { timeout: 60_000 + RUNS * 5000 }, async () => {
  const text = fc.constantFrom('Safe', '<b>x</b> & "y": #1', 'See [no/file.ts:3]', 'Two\nlines', '日本語', 'no');
  const answer = fc.oneof(
    fc.record({ dismissed: text }),
    fc.record({ title: text, severity: fc.constantFrom('high', 'low'), owner: text }),
  );
  const root = placesProject();
  const original = openRecord(root);
  const edited = new Map(
    Object.entries(EDITS).map(([name, edit]) => {
      const copy = placesProject();
      edit(copy);
      return [name, openRecord(copy)];
    }),
  );
  const property = fc.property(
    fc.tuple(answer, answer, answer),
    fc.constantFrom(...Object.keys(EDITS)),
    fc.boolean(),
    async (answers, edit, isContested) => {
      original.setText(SIGNED);
      const others = [
        { id: 'G4', rating: 'met' },
        { id: 'no-timeout', owner: 'Cy', due: '2999-01-01' },
        { id: 'meeting', verdict: 'approved' },
      ];
      const file = await saved(root, [...answers.map((one, id) => ({ ...one, id })), ...others], await original.review());
      if (isContested) await original.answer({ id: file.entries[1].id, dismiss: 'Theirs', by: 'Bo' });
      const record = edited.get(edit);
      record.setText(original.text());
      expect((await record.importPage(file)).conflicts).toHaveLength(isContested ? 1 : 0);

      const review = await record.review();
      const expected = answers.with(1, isContested ? { dismissed: 'Theirs' } : answers[1]);
      const said = review.hotspotAnswers.map(({ why, risk }) => why ?? review.reviewerRisks.find(({ id }) => id === risk).what);
      expect(said.sort()).toEqual(
        expected.map(({ dismissed, title }: { dismissed?: string; title?: string }) => dismissed ?? title.replace('\n', ' ')).sort(),
      );
      const states = expected.map(({ title }) => (title ? 'risk' : 'settled'));
      expect(placesOf(review).map(({ state }) => state)).toEqual(
        { changed: states.with(0, 'open'), gone: states.slice(1) }[edit] ?? states,
      );
      expect(review).toMatchObject({ progress: { rated: 1 }, conclusion: { meeting: { by: 'Ada' } }, triage: [{ owner: 'Cy' }] });

      const written = record.text();
      expect((await record.importPage(file, '2096-10-02')).unchanged).toHaveLength(isContested ? 5 : 6);
      expect(record.text()).toBe(written);
    },
  );
  await fc.assert(property, { numRuns: RUNS, endOnFailure: true });
});

it.each(Object.keys(EDITS))('says which answers are contested, kept or already recorded, after the edit: %s', async (edit) => {
  const root = placesProject();
  const file = await saved(
    root,
    [0, 1, 2].map((id) => ({ id, dismissed: 'Safe' })),
  );
  await fallacies(root, 'answer', file.entries[1].id, '--dismiss', 'Theirs', '--by', 'Bo');
  EDITS[edit](root);
  const { code, stdout, stderr } = await answerBatch(root, file);
  expect(code, stderr).toBe(1);
  expect(stdout).toContain('fine "Theirs", by Bo');
  expect(stdout.includes('answer is kept')).toBe(edit === 'changed' || edit === 'gone');
  expect((await answerBatch(root, file)).stdout).toContain('2 answers were already recorded');
  const downloads = scratch({ 'ada.json': JSON.stringify(file) });
  const again = await fallacies(root, 'answer', '--import', path.join(downloads, 'ada.json'), '--json');
  expect([again.code, JSON.parse(again.stdout)]).toMatchObject([1, { conflicts: [{ id: file.entries[1].id.slice(0, 8) }] }]);
});

it('replaces a newer answer only when told to, and keeps what the page has no box for', async () => {
  const root = placesProject();
  const file = await saved(root, [{ id: 'G4', rating: 'met' }]);
  await fallacies(root, 'answer', 'G4', '--rating', 'partly', '--holds', 'Ids order the rows', '--by', 'Bo');
  expect((await answerBatch(root, file)).stdout).toMatch(/kept: .*partly.*Bo.*\n.*yours: .*met.*Ada\n.*--overwrite G4/);
  await answerBatch(root, file, '--overwrite', 'G4');
  expect((await reviewOf(root)).guidelines[3].rating).toMatchObject({ rating: 'met', holds: 'Ids order the rows', by: 'Ada' });
});

it.each([
  [{ dismissed: 'Safe' }, 'settled'],
  [{ title: 'Half done', severity: 'high' }, 'risk'],
])('renews the stale answer %j', async (answer, state) => {
  const root = placesProject();
  await answerBatch(root, await saved(root, [{ id: 0, ...answer }]));
  EDITS.changed(root);
  await answerBatch(root, await saved(root, [{ id: 0, ...answer }]));
  expect(await statesOf(root)).toEqual([state, 'open', 'open']);
  expect((await fallacies(root, 'review')).stderr).not.toMatch(/recheck|stale/);
});

it("refuses another repository's file and a damaged one", async () => {
  const [root, clone] = [placesProject(), placesProject()];
  const file = await saved(root, [{ id: 0, dismissed: 'Safe' }]);
  expect(await answerBatch(clone, file)).toMatchObject({ code: 2, stderr: expect.stringContaining('--from') as string });
  for (const damage of [{ seen: 'x' }, { id: 'G1' }, { dismissed: ' ' }, { remove: true }, { withdrawn: true }])
    expect((await answerBatch(root, { ...file, entries: [{ ...file.entries[0], ...damage }] })).code).toBe(1);
  expect((await answerBatch(root, { ...file, entries: [{ ...file.entries[0], seen: undefined }] })).code).toBe(2);
  expect([root, clone].map(answersText)).toEqual([SIGNED, SIGNED]);
  await answerBatch(clone, file, '--from', file.page.repository);
  expect(await statesOf(clone)).toEqual(['settled', 'open', 'open']);
});
