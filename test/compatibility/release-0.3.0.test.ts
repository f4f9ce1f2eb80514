import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';
import { decisions } from './decisions.ts';

const frozen = path.resolve(import.meta.dirname, '../../fixtures/compatibility/0.3.0');
const readJson = (file: string): unknown => JSON.parse(readFileSync(path.join(frozen, file), 'utf8'));
const released = readJson('review.json') as Review;
const STORED_REVIEW = path.join(frozen, 'review.json');

function copyOfDepot(): string {
  const root = path.join(scratch(), 'depot');
  cpSync(path.join(frozen, 'depot'), root, { recursive: true });
  return root;
}

async function reviewSinceRelease(root: string): Promise<Review> {
  const flags = ['--format', 'json', '--strict-input', '--date', released.date, '--since', STORED_REVIEW];
  const { code, stdout, stderr } = await fallacies(root, 'review', ...flags);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout) as Review;
}

describe('the files of 0.3.0', () => {
  it("are valid by today's schemas", () => {
    expect(violations('findings', readJson('findings.json'))).toEqual([]);
    expect(violations('review', released)).toEqual([]);
    expect(violations('baseline', readJson('depot/fallacies-baseline.json'))).toEqual([]);
    expect(violations('answers', parse(answersText(path.join(frozen, 'depot'))))).toEqual([]);
  });

  it('give the same findings and hotspots under the same settings', async () => {
    const outline = ({ findings, hotspots = [] }: CheckReport): object[] => [
      ...findings.map(({ rule, location, fingerprint, severity, suppression }) => ({ rule, location, fingerprint, severity, suppression })),
      ...hotspots.map(({ rule, location, fingerprint, status }) => ({ rule, location, fingerprint, status })),
    ];
    const before = outline(readJson('findings.json') as CheckReport);
    expect(before).toHaveLength(8);
    expect(outline(await checkJson(copyOfDepot(), '--no-baseline', '--show', 'hotspots'))).toEqual(expect.arrayContaining(before));
  });

  it('pass every gate of `check`', async () => {
    const gates = ['--fail-on', 'low', '--fail-on-empty', '--strict-input', '--strict-suppressions'];
    const { code, stdout, stderr } = await fallacies(copyOfDepot(), 'check', '--format', 'json', ...gates);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect((JSON.parse(stdout) as CheckReport).summary.baselined).toBe(6);
  });

  it('keep every answer, risk, draft, dismissal and action, with nothing stale, new or fixed', async () => {
    const current = await reviewSinceRelease(copyOfDepot());
    expect(decisions(current)).toEqual(decisions(released));
    expect(current.changes).toMatchObject({ new: [], fixed: [], reviewers: { new: [], closed: [], recheck: [], dismissed: [] } });
    expect(current.guidelines.flatMap(({ items }) => items).find(({ id }) => id === '6.5')?.verdict).toBe('accepted');
  });

  it('go stale where the cited code changes', async () => {
    const root = copyOfDepot();
    const file = path.join(root, 'src/parcels.ts');
    writeFileSync(file, readFileSync(file, 'utf8').replace("'booked'", "'ordered'"));
    expect((await reviewSinceRelease(root)).changes?.reviewers?.recheck.map(({ id }) => id)).toEqual(['booking-without-a-notice', '2.5']);
  });

  it("merge with a review of today's release", async () => {
    const other = scratch({ 'package.json': '{ "name": "mail" }', 'main.js': "await fetch('https://mail.example');" });
    await fallacies(other, 'review', '--json', '-o', 'review.json');
    const { code, stdout } = await fallacies(other, 'merge', STORED_REVIEW, 'review.json', '--date', released.date);
    expect(code).toBe(0);
    for (const text of ['A booking can lack its notice', 'A stalled job prints two labels', 'mail.example']) expect(stdout).toContain(text);
  });
});
