import { describe, expect, it } from 'vitest';
import { codeBlocks } from '../support/code-blocks.ts';
import { fetching } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

function withRuleSetting(setting: object): string {
  const settings = JSON.stringify({ rules: { 'require-timeout': setting } }, undefined, 2);
  return scratch({ '.git/': '', 'a.ts': fetching('a'), 'fallacies.config.json': settings });
}

describe('maxSeverity', () => {
  it.each([
    [{ maxSeverity: 'low' }, 'low', 0],
    [{ maxSeverity: 'critical' }, 'high', 1],
    [{ severity: 'medium', maxSeverity: 'medium' }, 'medium', 1],
  ])('%j makes a high finding %s', async (setting, severity, code) => {
    const root = withRuleSetting(setting);
    expect((await checkJson(root)).findings).toMatchObject([{ severity }]);
    expect((await fallacies(root, 'check')).code).toBe(code);
  });

  it.each([
    [{ severity: 'high', maxSeverity: 'low' }, ':5: rules.require-timeout.maxSeverity (low) is below its severity (high)'],
    [{ maxSeverity: 'off' }, ':4: rules.require-timeout.maxSeverity must be one of low, medium, high, critical'],
  ])('%j is an error with its line', async (setting, message) => {
    const { code, stderr } = await fallacies(withRuleSetting(setting), 'check');
    expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

describe.each(['check', 'review'])('strictInput in %s', (command) => {
  it.each([
    ['strict/a.ts', 2],
    ['other/a.ts', 0],
  ])('exits for an octal number in %s with %i', async (file, code) => {
    const root = scratch({ '.git/': '', 'strict/fallacies.config.yaml': 'strictInput: true', [file]: 'export const mode = 0755;' });
    expect((await fallacies(root, command)).code).toBe(code);
  });
});

describe('the examples in docs/configuration.md', () => {
  it('are valid settings', async () => {
    const [settings = ''] = codeBlocks('configuration.md', 'json');
    expect(await reported(scratch({ 'fallacies.config.json': settings, 'a.ts': fetching('a'), 'ops/b.ts': fetching('b') }))).toEqual([
      'a.ts:2',
    ]);
  });

  it('describe a client that is then judged', async () => {
    const [settings = ''] = codeBlocks('configuration.md', 'yaml');
    const source = `import { getJson } from '@acme/http';
      export const unbounded = () => getJson('https://api.example');
      export const bounded = () => getJson('https://api.example', { timeoutMs: 500 });`;
    expect(await reported(scratch({ 'fallacies.config.yaml': settings, 'a.ts': source }))).toEqual(['a.ts:2']);
  });
});
