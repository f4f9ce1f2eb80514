import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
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

const MARKS = /"(?:stale|closedSince)"/g;

/** The texts of the answers file, in the parts between citations, line breaks and markup, which each format renders in its own way. */
function storedPhrases(root: string): [string, string][] {
  return storedTexts(root)
    .filter(([key]) => !/\/(?:inline|knownOutcomes|keptState)\b/.test(key))
    .flatMap(([key, text]) => text.split(/\[[^[\]]+\]|(?:^|\n)\d\. |[`"]/).map((phrase): [string, string] => [key, phrase.trim()]));
}

/** The path and lines of each citation in a review. */
function citedLines(report: Review, shift = 0): string[] {
  const lines: string[] = [];
  JSON.stringify(report, (key, value: unknown) => {
    if (key === 'citations') {
      for (const { path: file, line, endLine = line } of value as { path: string; line: number; endLine?: number }[]) {
        lines.push(`${file}:${line + shift}-${endLine + shift}`);
      }
    }
    return value;
  });
  return lines.toSorted();
}

describe.each([
  { version: '0.7.0', baselined: 21, risks: 12, commit: '6f210c5' },
  { version: '0.8.0', baselined: 22, risks: 13, commit: '532189c' },
  { version: '0.9.0', baselined: 24, risks: 14, commit: '532189c' },
])('the files of $version', ({ version, baselined, risks, commit }) => {
  const { released, releasedCheck, copyOfService, output, review, reviewSinceRelease, mergedPage } = storedRelease(version, 'billing');
  const UNCHANGED_ENTRIES = { new: [], closed: [], recheck: [], dismissed: [], unchanged: risks };

  it('give the same findings, suppressions, hotspots and recorded risks, and a baseline that accepts them all', async () => {
    const root = copyOfService();
    const current = await checkJson(root, '--no-baseline', '--show', 'hotspots', '--show', 'risks');
    expect(releasedCheck.findings).toHaveLength(baselined + 2);
    expect(identities(current)).toEqual(identities(releasedCheck));
    expect((await checkJson(root)).summary).toMatchObject({ baselined, suppressed: 2 });
    expect(await fallacies(await acceptPools(root), 'check', ...GATES)).toMatchObject({ code: 0, stderr: '' });
  });

  it('keep every value and label in the JSON review, with nothing stale, outdated or changed', async () => {
    const root = copyOfService();
    const current = await reviewSinceRelease(root);
    expect(violations('review', current)).toEqual([]);
    expectEntriesOf(released, current);
    const json = JSON.stringify(current);
    expect(storedPhrases(root).filter(([, text]) => !json.includes(text))).toEqual([]);
    expect(json.match(MARKS)).toBeNull();
    expect(current.changes).toMatchObject({ new: [], fixed: [], notCompared: [POOL_NOT_COMPARED], verdicts: [] });
    expect(current.changes?.reviewers).toEqual(UNCHANGED_ENTRIES);
    expect(current.changes?.conclusion).toBeUndefined();
  });

  it('give a warning only about their drafts, as they did in that release', async () => {
    const { stderr } = await fallacies(copyOfService(), 'review', '--format', 'json', '--date', released.date);
    expect(stderr.trim().split('\n')).toEqual([expect.stringContaining('18 drafts')]);
  });

  it.each(['md', 'html'])('show their texts in the %s document or its evidence, with nothing to recheck', async (format) => {
    const root = copyOfService();
    const pages = (await output(root, 'review', '--format', format)) + (await output(root, 'review', '--format', format, '--evidence'));
    // Neither release printed these as stored: the fix and notes of a closed risk, stakes, whole hashes, and the verdict in lower case.
    const onlyInJson =
      /^risks\/(?:hanging-mail|lost-job|outlasted-lock|slow-rates|stuck-mailer)\/(?:fix|places)|\/(?:stakes|also|commit|verdict)\b/;
    const texts = storedPhrases(root).filter(([key]) => !onlyInJson.test(key));
    expect(texts.length).toBeGreaterThan(350);
    // Labels in a Mermaid map are escaped, as in `#61;`.
    const shown = pages.replaceAll(/#(\d{2});/g, (_match, code: string) => String.fromCodePoint(Number(code)));
    expect(texts.filter(([, text]) => !shown.includes(text))).toEqual([]);
    for (const text of ['Approved with conditions', commit]) expect(pages).toContain(text);
    expect(pages.match(/[[>](?:recheck|outdated)|place lost/gi)).toBeNull();
  });

  it("merge with a review of today's release", async () => {
    const page = await mergedPage();
    const merged = /^(?:conclusion\/recommendation\/text|decisions|actions|guidelines)/;
    const texts = storedPhrases(copyOfService()).filter(([key]) => merged.test(key) && !key.includes('/risks/'));
    expect(texts.filter(([, text]) => !page.includes(text))).toEqual([]);
    for (const text of ['A reminder is sent twice', 'Tax service', 'BILL-15', 'from 2 reports']) expect(page).toContain(text);
  });

  it('keep every line, and fill no gap in the labels, when `answer` records a new risk', async () => {
    const root = copyOfService();
    const before = answersText(root);
    const risk = ['--risk', 'Exports pile up', '--severity', 'low', '--reason', 'Nothing deletes them [src/notices.ts:10].'];
    const { code, stderr } = await fallacies(root, 'answer', ...risk, '--by', 'billing team');
    expect(code, stderr).toBe(0);
    expect(lostLines(before, answersText(root))).toEqual([]);
    expect(violations('answers', parse(answersText(root)))).toEqual([]);
    const { changes, reviewerRisks = [] } = await reviewSinceRelease(root);
    expect(changes?.reviewers).toMatchObject({ ...UNCHANGED_ENTRIES, new: [{ id: 'exports-pile-up' }] });
    // It does not fill the gap that R4 left.
    expect(reviewerRisks.find(({ id }) => id === 'exports-pile-up')?.number).toBeGreaterThan(16);
  });

  it('keep every text but the signatures when all drafts are confirmed', async () => {
    const root = copyOfService();
    const before = storedTexts(root).filter(([key]) => !/\/(?:by|on|outcomeBy|outcomeOn|knownOutcomes)\b/.test(key));
    const { digest } = JSON.parse((await fallacies(root, 'answer', '--drafts', '--format', 'json')).stdout) as { digest: string };
    expect(await fallacies(root, 'answer', '--confirm-drafts', digest, '--by', 'billing team')).toMatchObject({ code: 0 });
    expect(answersText(root)).not.toMatch(/proposed/i);
    expect(Object.fromEntries(storedTexts(root))).toMatchObject(Object.fromEntries(before));
    expect(JSON.stringify(await review(root)).match(/"stale"/g)).toBeNull();
  });

  it('keep every citation and the baseline after an edit that only moves lines', async () => {
    const root = copyOfService();
    const before = citedLines(released, 2);
    expect(before).toEqual(expect.arrayContaining(['src/ledger.ts:12-22', 'db/schema.sql:8-11', 'k8s/billing.yaml:8-8']));
    const headers = { '.ts': 'export const unrelated = 1;', '.sql': 'CREATE TABLE unrelated (id text);', '.yaml': '# Unrelated.' };
    for (const cited of new Set(before.map((place) => place.split(':')[0]))) {
      const file = path.join(root, cited);
      writeFileSync(file, `${headers[path.extname(file)]}\n\n${readFileSync(file, 'utf8')}`);
    }
    const current = await reviewSinceRelease(root);
    expect(citedLines(current)).toEqual(before);
    expect(JSON.stringify(current).match(MARKS)).toBeNull();
    expect(current.changes).toMatchObject({ new: [], fixed: [], reviewers: UNCHANGED_ENTRIES });
    expect((await fallacies(await acceptPools(root), 'check', ...GATES)).code).toBe(0);
  });

  it.each([
    ['src/ledger.ts', 'closed = true', 'closed = false', ['long-close', 'two-locks']],
    ['db/schema.sql', 'invoice text NOT NULL', 'invoice text UNIQUE', ['second-delivery']],
    ['k8s/billing.yaml', 'replicas: 2', 'replicas: 1', ['second-delivery']],
  ])('go stale where the cited text of %s changes', async (file, from, to, ids) => {
    const root = copyOfService();
    edit(root, file, from, to);
    const { changes } = await reviewSinceRelease(root);
    expect(changes?.reviewers?.recheck.map(({ id }) => id).toSorted()).toEqual(ids);
  });
});
