import { cpSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { decisions } from './decisions.ts';

const frozen = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.2.0');
const readJson = (file: string): unknown => JSON.parse(readFileSync(path.join(frozen, file), 'utf8'));
const released = readJson('review.json') as Review;
const STORED_REVIEW = path.join(frozen, 'review.json');
const DATE = ['--date', released.date];
/** Both were answered no. Only the first is still asked about. */
const CLAIM = '9d12c9e7';
const CLEARED_CLAIM = 'd446fa66';

function copyOfShop(): string {
  const root = path.join(scratch(), 'shop');
  cpSync(path.join(frozen, 'shop'), root, { recursive: true });
  return root;
}

function edit(root: string, file: string, from: string, to: string): void {
  writeFileSync(path.join(root, file), readFileSync(path.join(root, file), 'utf8').replace(from, to));
}

async function review(root: string, ...flags: readonly string[]): Promise<Review> {
  const { code, stdout, stderr } = await fallacies(root, 'review', '--format', 'json', '--strict-input', ...DATE, ...flags);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout) as Review;
}

describe('the files of 0.2.0', () => {
  it("are valid by today's schemas", () => {
    expect(violations('findings', readJson('findings.json'))).toEqual([]);
    expect(violations('review', released)).toEqual([]);
    expect(violations('baseline', readJson('shop/fallacies-baseline.json'))).toEqual([]);
    expect(violations('answers', parse(answersText(path.join(frozen, 'shop'))))).toEqual([]);
    const settingsSchema = readJson('../../../schema/settings.schema.json') as object;
    expect(new Ajv2020({ strict: false }).validate(settingsSchema, readJson('shop/fallacies.config.json'))).toBe(true);
  });

  it('give the same findings under the same settings', async () => {
    const outline = ({ findings }: CheckReport): object[] =>
      findings.map(({ rule, location, fingerprint, severity, suppression }) => ({ rule, location, fingerprint, severity, suppression }));
    const before = outline(readJson('findings.json') as CheckReport);
    expect(before).toHaveLength(9);
    expect(outline(await checkJson(copyOfShop(), '--no-baseline'))).toEqual(expect.arrayContaining(before));
  });

  it('pass every gate of `check`', async () => {
    const gates = ['--fail-on', 'low', '--fail-on-empty', '--strict-input', '--strict-suppressions'];
    const { code, stdout, stderr } = await fallacies(copyOfShop(), 'check', '--format', 'json', '--show', 'hotspots', ...gates);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const { summary, hotspots = [] } = JSON.parse(stdout) as CheckReport;
    expect(summary.baselined).toBe(8);
    expect(hotspots.filter(({ source }) => source === 'lock-write').map(({ fingerprint }) => fingerprint.slice(0, 8))).toEqual([CLAIM]);
  });

  it('keep every answer, risk, draft, dismissal and action, and show no change with --since', async () => {
    const current = await review(copyOfShop(), '--since', STORED_REVIEW);
    expect(violations('review', current)).toEqual([]);
    expect(decisions(current)).toEqual(decisions(released));
    expect(current.changes).toMatchObject({
      new: [],
      fixed: [],
      reviewers: { new: [], closed: [], recheck: [], dismissed: [], unchanged: 7 },
    });
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfShop();
    edit(root, 'src/orders.ts', 'settled = true', 'settled = false');
    const { changes } = await review(root, '--since', STORED_REVIEW);
    expect(changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['charged-orders-stay-unsettled', '4.6', '6.1']);
  });

  it("merge with a review of today's release", async () => {
    const other = scratch({ 'package.json': '{ "name": "mail" }', 'main.js': "await fetch('https://mail.example');" });
    writeFileSync(path.join(other, 'review.json'), JSON.stringify(await review(other)));
    const { code, stdout } = await fallacies(other, 'merge', STORED_REVIEW, 'review.json', '--expiring-within', '100', ...DATE);
    expect(code).toBe(0);
    for (const text of ['Charged orders stay unsettled', 'A late worker clears', 'Breakers arrive', 'mail.example'])
      expect(stdout).toContain(text);
  });

  it('keep all other text through a further `answer`, and their drafts can be confirmed', async () => {
    const root = copyOfShop();
    const before = answersText(root);
    await fallacies(root, 'answer', '9.7', '--answer', 'no', '--why', 'No alerts.', '--by', 'platform');
    expect(answersText(root)).toContain('No alerts.');
    expect(answersText(root).replace(/ {2}"9\.7":\n(?: {4}.*\n)+/, '')).toBe(before);
    const drafts = ['6b08bdd5', '6.1', 'both-replicas-share-a-node', 'retry-storm'];
    expect(await fallacies(root, 'answer', ...drafts, '--confirm', '--by', 'platform')).toMatchObject({ code: 0 });
    expect(answersText(root)).not.toContain('proposed');
  });
});

describe('an answer to a hotspot that is no longer asked about', () => {
  it('still fails its item if it is no, also in a renamed file', async () => {
    const root = copyOfShop();
    renameSync(path.join(root, 'src/claims.ts'), path.join(root, 'src/jobs.ts'));
    edit(root, 'src/server.ts', './claims.ts', './jobs.ts');
    const { guidelines, hotspotAnswers = [] } = await review(root, '--service', 'shop');
    expect(guidelines.flatMap(({ items }) => items).find(({ id }) => id === '4.2')?.verdict).toBe('fail');
    expect(hotspotAnswers.find(({ due }) => due === '2027-02-28')?.status).toBe('applied');
  });

  it('can be reassigned, and leaves no question when it is removed', async () => {
    const root = copyOfShop();
    await fallacies(root, 'answer', CLEARED_CLAIM, '--owner', 'platform');
    expect(answersText(root)).toContain('owner: platform');
    await fallacies(root, 'answer', CLEARED_CLAIM, '--remove');
    expect(JSON.stringify(await review(root))).not.toContain(CLEARED_CLAIM);
  });

  it('stays a risk if it is no and matches nothing, although its code is unchanged', async () => {
    const root = copyOfShop();
    edit(root, 'fallacies.config.json', '"rules": {', '"rules": { "no-wall-clock-id": "off",');
    const { hotspotAnswers = [], reviewerRisks = [] } = await review(root);
    expect(hotspotAnswers.filter(({ status }) => status === 'orphaned').map(({ why }) => why)).toEqual([
      'Two uploads can share a millisecond.',
    ]);
    expect(reviewerRisks.find(({ id }) => id === '6b08bdd5')).toMatchObject({ at: { path: 'src/orders.ts', line: 29 }, items: [] });
  });
});
