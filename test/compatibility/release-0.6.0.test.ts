import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import {
  acceptPools,
  edit,
  expectEntriesOf,
  GATES,
  identities,
  lostLines,
  POOL_NOT_COMPARED,
  storedRelease,
  storedTexts,
} from './stored-release.ts';

const { released, releasedCheck, copyOfService, output, review, reviewSinceRelease, mergedPage } = storedRelease('0.6.0', 'billing');
const OUTCOMES_AND_ENTRIES = [
  ['unsent-invoice', '--fixed'],
  ['--action', 'Add the outbox table', '--risks', 'unsent-invoice'],
  ['--meeting', 'changes required'],
  ['G2', '--rating', 'met', '--holds', 'Every wait is bounded.'],
];

describe('the files of 0.6.0', () => {
  it('give the same findings, suppressions, hotspots and recorded risks, and pass every gate of `check` after the upgrade step', async () => {
    const root = copyOfService();
    const current = await checkJson(root, '--no-baseline', '--show', 'hotspots', '--show', 'risks');
    expect(releasedCheck.findings).toHaveLength(23);
    expect(identities(current)).toEqual(identities(releasedCheck));
    expect(await fallacies(await acceptPools(root), 'check', ...GATES)).toMatchObject({ code: 0, stderr: '' });
  });

  it('keep every value in the JSON review, with nothing stale, outdated or changed', async () => {
    const root = copyOfService();
    const current = await reviewSinceRelease(root);
    expect(violations('review', current)).toEqual([]);
    expectEntriesOf(released, current);
    const json = JSON.stringify(current);
    expect(storedTexts(root).filter(([, text]) => !json.includes(text))).toEqual([]);
    expect(json.match(/"(?:stale|closedSince)"/g)).toBeNull();
    expect(current.changes).toMatchObject({ new: [], fixed: [], notCompared: [POOL_NOT_COMPARED], verdicts: [] });
    expect(current.changes?.reviewers).toEqual({ new: [], closed: [], recheck: [], dismissed: [], unchanged: 9 });
    expect(current.changes?.conclusion).toBeUndefined();
  });

  it.each(['md', 'html'])('show their texts in the %s document or its evidence, with nothing to recheck', async (format) => {
    const root = copyOfService();
    const document = await output(root, 'review', '--format', format);
    const pages = (document + (await output(root, 'review', '--format', format, '--evidence'))).replaceAll('&#39;', "'");
    // 0.6.0 did not print these either: the fix and notes of a closed risk, stakes, and whole fingerprints.
    const onlyInJson = /^risks\/(?:hanging-mail|lost-job|short-lease|slow-rates)\/(?:fix|places)|\/(?:stakes|also)\b/;
    const texts = storedTexts(root).filter(([key]) => !onlyInJson.test(key));
    expect(texts.length).toBeGreaterThan(250);
    expect(texts.filter(([, text]) => !pages.includes(text))).toEqual([]);
    expect(pages.match(/[[>](?:recheck|outdated)|place lost/gi)).toBeNull();
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfService();
    edit(root, 'src/ledger.ts', 'closed = true', 'closed = false');
    expect((await reviewSinceRelease(root)).changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['long-close']);
  });

  it("merge with a review of today's release", async () => {
    const page = await mergedPage();
    const texts = storedTexts(copyOfService()).filter(([key]) => /^(?:conclusion\/recommendation|decisions|guidelines)\//.test(key));
    expect(texts.filter(([, text]) => !page.includes(text))).toEqual([]);
    for (const text of ['Build the outbox in January', 'A reminder is sent twice', 'BILL-15', 'mail.example']) expect(page).toContain(text);
  });

  it('keep every line when `answer` adds an outcome and new kinds of entry', async () => {
    const root = copyOfService();
    const before = answersText(root);
    for (const request of OUTCOMES_AND_ENTRIES) {
      const { code, stderr } = await fallacies(root, 'answer', ...request, '--by', 'billing team');
      expect(code, stderr).toBe(0);
    }
    expect(lostLines(before, answersText(root))).toEqual([]);
    expect(violations('answers', parse(answersText(root)))).toEqual([]);
    const { changes } = await reviewSinceRelease(root);
    expect(changes?.reviewers).toMatchObject({ new: [], closed: [{ id: 'unsent-invoice' }], recheck: [] });
  });

  it('keep every text but the signatures when all drafts are confirmed', async () => {
    const root = copyOfService();
    const before = storedTexts(root).filter(([key]) => !/\/(?:by|on|outcomeBy|outcomeOn)$/.test(key));
    const { digest } = JSON.parse((await fallacies(root, 'answer', '--drafts', '--format', 'json')).stdout) as { digest: string };
    expect(await fallacies(root, 'answer', '--confirm-drafts', digest, '--by', 'billing team')).toMatchObject({ code: 0 });
    expect(answersText(root)).not.toMatch(/proposed/i);
    expect(Object.fromEntries(storedTexts(root))).toMatchObject(Object.fromEntries(before));
    expect(JSON.stringify(await review(root)).match(/"(?:stale|closedSince)"/g)).toBeNull();
  });
});
