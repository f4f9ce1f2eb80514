import { ESLint, type Linter } from 'eslint';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { fetching, SUPPRESSED, write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

type Files = Readonly<Record<string, string>>;

const CALL = "export const load = () => fetch('https://api.example/a');";
const NO_JITTER = `import pRetry from 'p-retry';
export const load = () => pRetry(() => fetch('https://api.example/a', { signal: AbortSignal.timeout(500) }), { retries: 3 });`;
const CRON = `import cron from 'node-cron';
import express from 'express';
express().listen(3000);
cron.schedule('0 * * * *', async () => {
  await fetch('https://api.example/charge', { method: 'POST', signal: AbortSignal.timeout(500) });
});`;
const REPLICAS = {
  'a.js': CRON,
  'package.json': '{ "name": "api", "scripts": { "start": "node a.js" } }',
  Dockerfile: 'FROM node:20\nCOPY . .\nCMD ["node", "a.js"]\n',
  'compose.yaml': 'services:\n  api:\n    build: .\n    deploy:\n      replicas: 3\n',
};
const settings = (value: object): Files => ({ 'fallacies.config.json': JSON.stringify(value) });
const LOW = settings({ rules: { 'require-timeout': { maxSeverity: 'low' } } });
const repository = (files: Files): string => scratch({ '.git/': '', 'package.json': '{}', 'a.js': CALL, ...files });

async function lint(cwd: string, ...overrideConfig: Linter.Config[]): Promise<readonly Linter.LintMessage[]> {
  const results = await new ESLint({ cwd, overrideConfigFile: true, overrideConfig }).lintFiles('.');
  return results.flatMap(({ messages }) => messages);
}

function exitCode(cwd: string, ...configs: Linter.Config[]): Promise<number> {
  return lint(cwd, ...configs).then(
    (messages) => Number(messages.some(({ severity }) => severity === 2)),
    () => 2,
  );
}

async function exitCodes(cwd: string): Promise<readonly number[]> {
  return [(await fallacies(cwd, 'check')).code, await exitCode(cwd, plugin.configs.check)];
}

describe('configs.check exits as check does', () => {
  it.each<[string, number, number, Files]>([
    ['a high finding', 1, 1, {}],
    ['a medium finding', 1, 0, { 'a.js': NO_JITTER }],
    ['a low finding of a high rule', 0, 1, LOW],
    ['a rule that is off', 0, 0, settings({ rules: { 'require-timeout': 'off' } })],
    ['a rule outside the preset', 0, 0, REPLICAS],
    ['the preset of the settings', 1, 0, { ...REPLICAS, ...settings({ preset: 'strict' }) }],
    ['a rule that the settings add', 1, 0, { ...REPLICAS, ...settings({ rules: { 'no-cron-on-every-replica': 'high' } }) }],
    ['an ignore comment', 0, 0, { 'a.js': SUPPRESSED }],
    ['a disable comment', 0, 0, { 'a.js': `${CALL} // eslint-disable-line fallacies/require-timeout` }],
    ["oxlint's disable comment", 0, 1, { 'a.js': `${CALL} // oxlint-disable-line fallacies/require-timeout` }],
    ['a blanket disable of the file', 1, 0, { 'a.js': `/* eslint-disable */\n${CALL} // eslint-disable-line` }],
    ['blanket disables of two lines', 1, 0, { 'a.js': `let a; // eslint-disable-line\n${CALL} // eslint-disable-line` }],
    ['build output', 0, 0, { 'a.js': '', 'dist/a.js': CALL }],
    ['invalid settings', 2, 1, settings({ rulez: {} })],
    ['a corrupt baseline', 2, 1, { 'fallacies-baseline.json': '{' }],
    ['a broken file under strictInput', 2, 0, { 'a.js': '', 'b.ts': 'export const = fetch(;', ...settings({ strictInput: true }) }],
  ])('for %s: %i, where configs.project gives %i', async (_, expected, underProject, files) => {
    const cwd = repository(files);
    expect([...(await exitCodes(cwd)), await exitCode(cwd, plugin.configs.project)]).toEqual([expected, expected, underProject]);
  });

  it.each([
    ['low', 1],
    ['medium', 1],
    ['high', 0],
    ['never', 0],
    ['error', 2],
  ])('with the threshold %s: %i', async (failOn, expected) => {
    const cwd = repository({ 'a.js': NO_JITTER });
    expect((await fallacies(cwd, 'check', '--fail-on', failOn)).code).toBe(expected);
    expect(await exitCode(cwd, plugin.configs.check, { settings: { 'fallacies/fail-on': failOn } })).toBe(expected);
  });

  it('with a baseline, before and after a new finding', async () => {
    const cwd = repository({});
    await fallacies(cwd, 'baseline');
    expect(await exitCodes(cwd)).toEqual([0, 0]);
    write(cwd, 'b.js', fetching('b'));
    expect(await exitCodes(cwd)).toEqual([1, 1]);
  });
});

describe('a retry that is rarely worth changing', () => {
  const queue = (options: string): string => `import { Queue } from 'bullmq';
const mails = new Queue('mails', { connection: { commandTimeout: 500 } });
export const add = () => mails.add('send', {}, { ${options} });`;
  const loop = (head: string, wait: string): string => `export async function load() {
  for (${head}) {
    try { return await fetch('https://api.example/a', { signal: AbortSignal.timeout(500) }); } catch { ${wait} }
  }
}`;
  const counted = 'let attempt = 0; attempt < 5; attempt++';
  const sleep = (ms: string): string => `await new Promise((resolve) => setTimeout(resolve, ${ms}));`;

  it.each([
    ["a queue's options", 'require-jitter', 'low', queue("attempts: 5, backoff: { type: 'exponential', delay: 1000 }")],
    ['a hand-written retry', 'require-jitter', 'medium', loop(counted, sleep('100 * 2 ** attempt'))],
    ["a queue's fixed delay", 'require-backoff', 'low', queue("attempts: 5, backoff: { type: 'fixed', delay: 1000 }")],
    ['a queue without a delay', 'require-backoff', 'high', queue('attempts: 5')],
    ['a fixed delay with a limit', 'require-backoff', 'low', loop(counted, sleep('500'))],
    ['a fixed delay without a limit', 'require-backoff', 'high', loop(';;', sleep('500'))],
    ['a limit without a delay', 'require-backoff', 'high', loop(counted, '')],
  ])('for %s, %s is %s, and only configs.check follows that', async (_, rule, severity, code) => {
    const others = ['require-backoff', 'require-jitter', 'require-retry-limit'].filter((id) => id !== rule);
    const cwd = repository({ 'a.js': code, ...settings({ rules: Object.fromEntries(others.map((id) => [id, 'off'])) }) });
    const isLow = severity === 'low';
    const ruleId = `fallacies/${rule}`;

    const check = await fallacies(cwd, 'check');
    expect(check.stdout).toContain(`${severity}  ${rule}`);
    expect(check.code).toBe(isLow ? 0 : 1);
    expect(await lint(cwd, plugin.configs.check)).toMatchObject([
      isLow ? { ruleId: 'fallacies/below-threshold', severity: 1 } : { ruleId, severity: 2 },
    ]);
    for (const name of ['recommended', 'strict', 'all', 'project', 'editor'] as const) {
      const messages = (await lint(cwd, plugin.configs[name])).filter((message) => message.ruleId === ruleId);
      expect(messages, name).toMatchObject([{ severity: rule === 'require-backoff' ? 2 : 1 }]);
    }
  });
});

describe('a finding below the threshold', () => {
  it('is a warning that names its rule and keeps its suggestion', async () => {
    const messages = await lint(repository(LOW), plugin.configs.check);
    expect(messages).toMatchObject([{ ruleId: 'fallacies/below-threshold', severity: 1, suggestions: [{}] }]);
    expect(messages[0]?.message).toMatch(/^`fetch` .*\(low, require-timeout\)$/);
  });

  it('keeps the disable comment for its rule in use', async () => {
    const cwd = repository({ ...LOW, 'a.js': `${CALL} // eslint-disable-line fallacies/require-timeout` });
    expect(await lint(cwd, plugin.configs.check, { linterOptions: { reportUnusedDisableDirectives: 'error' } })).toEqual([]);
  });
});
