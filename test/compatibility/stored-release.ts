import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { Review } from '../../checklist/index.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { answersText } from '../support/answer-project.ts';
import { checkJson, fallacies, sharingReviews } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

export const GATES = ['--fail-on', 'low', '--fail-on-empty', '--strict-input', '--strict-suppressions'];
const ENTRY_FIELDS = [
  'answers',
  'hotspotAnswers',
  'reviewerRisks',
  'closedRisks',
  'triage',
  'actions',
  'conclusion',
  'decisions',
  'plannedActions',
  'namedDependencies',
] as const;

/** The files that a release wrote for a service, and today's commands on them. */
export function storedRelease(version: string, service: string) {
  const frozen = path.resolve(import.meta.dirname, '../../fixtures/compatibility', version);
  const readJson = (file: string): unknown => JSON.parse(readFileSync(path.join(frozen, file), 'utf8'));
  const released = readJson('review.json') as Review;
  const storedReview = path.join(frozen, 'review.json');

  async function output(root: string, ...argv: readonly string[]): Promise<string> {
    const { code, stdout, stderr } = await fallacies(root, ...argv, '--date', released.date);
    expect(code, stderr).toBe(0);
    return stdout;
  }

  async function review(root: string, ...flags: readonly string[]): Promise<Review> {
    return JSON.parse(await output(root, 'review', '--format', 'json', '--strict-input', ...flags)) as Review;
  }

  function copyOfService(): string {
    const root = path.join(scratch(), service);
    cpSync(path.join(frozen, service), root, { recursive: true });
    return sharingReviews(root);
  }

  /** Merges the stored review with today's review of a service that calls mail.example. */
  async function mergedPage(...flags: readonly string[]): Promise<string> {
    const other = scratch({ 'package.json': '{ "name": "mail" }', 'main.js': "await fetch('https://mail.example');" });
    await output(other, 'review', '--json', '-o', 'review.json');
    return output(other, 'merge', storedReview, 'review.json', ...flags);
  }

  const reviewSinceRelease = (root: string) => review(root, '--since', storedReview);
  const releasedCheck = readJson('findings.json') as CheckReport;
  return { released, releasedCheck, readJson, copyOfService, output, review, reviewSinceRelease, mergedPage };
}

/** The pools of the stored services have no listener, which no release up to 0.12.0 reported. */
const LISTENER_RULE = 'require-error-listener';
export const POOL_NOT_COMPARED = { count: 1, in: 'current', reason: `The earlier review did not run ${LISTENER_RULE}.` };

/** The upgrade step. Expects that the stored baseline leaves only those pools. */
export async function acceptPools(root: string): Promise<string> {
  const open = (await checkJson(root)).findings.filter(({ suppression }) => suppression === undefined);
  expect(new Set(open.map(({ rule }) => rule))).toEqual(new Set([LISTENER_RULE]));
  const { stdout, stderr } = await fallacies(root, 'baseline');
  expect(stdout + stderr).toContain(`${open.length} added`);
  return root;
}

export function edit(root: string, file: string, from: string, to: string): void {
  writeFileSync(path.join(root, file), readFileSync(path.join(root, file), 'utf8').replace(from, to));
}

/** What identifies the findings, hotspots and recorded risks of a report. A repeated mail was high up to 0.11.0, and a nested retry up to 0.17.0. */
export function identities({ findings, hotspots = [], reviewerRisks = [] }: CheckReport): Set<object> {
  const compared = findings.filter(({ rule }) => rule !== LISTENER_RULE);
  return new Set([
    ...compared.map(({ rule, messageId, location, fingerprint, severity, suppression, message }) => {
      const isRepeatedMail = ['require-idempotency-key', 'no-cron-on-every-replica'].includes(rule) && message.includes('sendMail');
      return { rule, messageId, location, fingerprint, suppression, ...(!isRepeatedMail && rule !== 'no-nested-retry' && { severity }) };
    }),
    ...hotspots.map(({ rule, location, fingerprint, status }) => ({ rule, location, fingerprint, status })),
    ...reviewerRisks.map(({ id, fingerprint, places }) => ({ id, fingerprint, places })),
  ]);
}

/** The lines of `before`, from the first one that `after` does not have in the same order. */
export function lostLines(before: string, after: string): string[] {
  const remaining = before.split('\n');
  for (const line of after.split('\n')) if (line === remaining[0]) remaining.shift();
  return remaining;
}

/** What reviewers recorded and its effect, without the wording, numbers and ranks of the analysis. */
export function decisions({ answers = [], hotspotAnswers = [], reviewerRisks = [], triage = [], actions = [] }: Review): object {
  return {
    answers: [...answers, ...hotspotAnswers].map(({ answer, why, by, status, stale, citations = [] }) => {
      return { answer, why, by, status, stale, citations: citations.map((cited) => ({ ...cited, hotspot: undefined })) };
    }),
    risks: new Set(reviewerRisks.map((risk) => ({ ...risk, number: undefined, reason: undefined, rank: undefined, firstPage: undefined }))),
    triage: triage.map(({ id, status, dismissed, citations, target }) => ({ id, status, dismissed, citations, count: target?.count })),
    actions: new Set(actions.map(({ id, kind, owner, due, stale }) => ({ id, kind, owner, due, stale }))),
  };
}

/** Each text of the answers file with its path, such as `risks/lost-job/title`. Places and digests are left out. */
export function storedTexts(root: string): [string, string][] {
  const textsIn = (value: unknown, keys: string[]): [string, string][] =>
    typeof value === 'string'
      ? [[keys.join('/'), value]]
      : Object.entries(value as Record<string, { id?: string }>).flatMap(([key, child]) => textsIn(child, [...keys, child.id ?? key]));
  return textsIn(parse(answersText(root)), []).filter(([key]) => !/\/(?:at|digest)$/.test(key));
}

/** Up to 0.9.0, an excerpt showed only the verb of an SQL statement. */
export function withSqlHidden(review: Review): Review {
  const hide = (line: string): string => line.replace(/(['"])(SELECT|INSERT INTO|UPDATE|DELETE FROM) .*?\1/g, '$1$2 …$1');
  return JSON.parse(JSON.stringify(review), (key, value: { lines: string[] }) =>
    key === 'excerpt' ? { ...value, lines: value.lines.map(hide) } : value,
  ) as Review;
}

/** Expects every value of the entries and ratings in a released review, apart from what the tool supplies. */
export function expectEntriesOf(released: Review, today: Review): void {
  const current = withSqlHidden(today);
  // The tool supplies the rank among its own risks, and the question that begins the reason of a hotspot that was answered no.
  const reviewerRisks = released.reviewerRisks.map((risk) => ({
    ...risk,
    rank: expect.any(Number) as number,
    ...(risk.origin === 'hotspot' && { reason: expect.stringContaining(risk.reason.split('? ').at(-1)) as string }),
  }));
  // It also chooses, words and rates the finding that a triage entry points to. The duplicate write is a mail, which was high up to 0.11.0.
  const rated = released.triage?.map((entry) => {
    if (entry.id === 'duplicate-write') return { ...entry, target: { ...entry.target, severity: 'medium', at: undefined } };
    return entry.id === 'retry-amplification' ? { ...entry, target: { ...entry.target, severity: 'low' } } : entry;
  });
  const triage: unknown = JSON.parse(JSON.stringify(rated, (key, value: unknown) => (key === 'what' ? undefined : value)));
  // And it words the fix of its own risks.
  const actions = released.actions?.map((action) => (action.kind === 'risk' ? { ...action, fix: expect.any(String) as string } : action));
  for (const field of ENTRY_FIELDS.filter((name) => name in released)) {
    expect(current).toMatchObject({ [field]: { ...released, reviewerRisks, triage, actions }[field] });
  }
  expect(current.guidelines.map(({ rating }) => rating)).toMatchObject(released.guidelines.map(({ rating }) => rating));
}
