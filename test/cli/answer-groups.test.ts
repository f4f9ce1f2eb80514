import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { openHotspotsOf, type Review } from '../../checklist/index.ts';
import { answerProject, RELEASE, SYNC } from '../support/answer-project.ts';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';

const WORKERS = readFileSync(path.resolve(import.meta.dirname, '../../fixtures/compatibility/answered/worker.js'), 'utf8');

async function review(root: string): Promise<Review> {
  return JSON.parse((await fallacies(root, 'review', '--format', 'json')).stdout) as Review;
}

describe('a group of hotspots', () => {
  it('is one question about different callees, and shows each', async () => {
    const root = answerProject({ 'src/worker.js': WORKERS });
    const { questions } = await review(root);
    expect(questions.filter(({ question }) => question.includes('twice')).map(({ hotspots }) => hotspots?.length)).toEqual([2]);
    const bothMembers = /repeats `receipts\.sendMail`.*\n.*repeats `reminders\.sendMail`/;
    expect((await fallacies(root, 'answer', '--list')).stdout).toMatch(bothMembers);
    expect((await fallacies(root, 'init', '--print')).stdout).toMatch(bothMembers);
  });

  it.each(['yes', 'no'])('answered %s reopens an edited member alone, and all members for an added place', async (answer) => {
    const root = answerProject();
    const ids = openHotspotsOf(await review(root)).map(({ fingerprint }) => fingerprint);
    await fallacies(root, 'answer', ...ids, '--answer', answer, '--why', 'Checked.', '--place', 'src/sync.js:2');
    write(root, 'src/a.js', RELEASE.replace('{\n', '{\n  id ??= 0;\n'));
    const edited = await review(root);
    expect(openHotspotsOf(edited).map(({ location }) => location.path)).toEqual(['src/a.js']);
    expect(edited.hotspotAnswers).toMatchObject([{ status: 'applied', stale: true }]);
    expect(violations('review', edited)).toEqual([]);
    write(root, 'src/sync.js', SYNC.replace('-1', '0'));
    expect(openHotspotsOf(await review(root))).toHaveLength(ids.length);
  });
});
