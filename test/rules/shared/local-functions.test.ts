import { fileURLToPath } from 'node:url';
import { assert, describe, expect, it } from 'vitest';
import { changesBetween } from '../../../bench/rewrites/changes.ts';
import { rewrites } from '../../../bench/rewrites/kinds/index.ts';
import { rewritten } from '../../../bench/rewrites/rewrite.ts';
import { readCases } from '../../support/cases.ts';
import { runCase } from '../../support/run-case.ts';

const cases = readCases(fileURLToPath(new URL('../../../fixtures/rules', import.meta.url)));

describe('code that moves into a local function', () => {
  it.each([
    ['extracted-try', 'no-early-ack/job-catches.ts'],
    ['extracted-try', 'no-early-ack/rabbitmq.ts'],
    ['extracted-try', 'no-swallowed-remote-error/exemptions.ts'],
    ['extracted-try', 'no-swallowed-remote-error/missing-records.ts'],
    ['extracted-try', 'no-swallowed-remote-error/other-handlers.ts'],
    ['named-callback', 'no-early-ack/failure-flow.ts'],
    ['named-callback', 'no-swallowed-remote-error/display-only.ts'],
    ['named-callback', 'no-swallowed-remote-error/never-caught-here.ts'],
    ['local-function', 'no-early-ack/failure-flow.ts'],
    ['local-function', 'no-early-ack/webhook-dispatch.ts'],
    ['local-function', 'no-swallowed-remote-error/bookkeeping.ts'],
    ['local-function', 'no-swallowed-remote-error/one-error-kind.ts'],
    ['local-function', 'no-wall-clock-ordering/no-rejected-write.ts'],
    ['local-function', 'require-idempotency-key/webhook-deduplication.ts'],
  ])('by %s keeps the findings of %s', async (id, name) => {
    const rewrite = rewrites.find((one) => one.id === id);
    const fixture = cases.find((one) => one.name === name);
    assert(rewrite && fixture);
    const files = new Map([...fixture.files].map(([path, text]) => [path, rewritten(path, text, rewrite)]));
    expect(files).not.toEqual(fixture.files);
    const [before, after] = [await runCase(fixture), await runCase({ ...fixture, files })];
    const changes = changesBetween(before.findings, after.findings);
    expect(changes.map(({ kind, finding: { location } }) => `${kind} ${location.path}:${location.start.line}`)).toEqual([]);
  });
});
