import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { commitAll, write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const READ = `export async function load() {
  try { await fetch('https://stock.acme.dev/items'); } catch (error) { throw new Error('no stock', { cause: error }); }
}\n`;
const INSECURE = "import https from 'node:https';\nexport const agent = new https.Agent({ rejectUnauthorized: false });\n";
const PAYS =
  "export const pay = (body) => fetch('https://pay.acme.dev/charges', { method: 'POST', body, signal: AbortSignal.timeout(900) });\n";
const FREES = 'export async function free(store, id) { await store.delete(`lock/${id}`); }\n';
const LOW = JSON.stringify({ rules: { 'require-timeout': { maxSeverity: 'low' } } });
const project = (files: Record<string, string>) => scratch({ 'package.json': '{}', ...files });
const BOTH = { 'a.js': READ, 'b.js': INSECURE };
const WITHOUT_COMMANDS = [
  'Failed: 1 finding of medium severity or higher fails the run.',
  'Fix it as advised.',
  'If it is wrong, harmless or old, put this comment above its line, with your reason:',
  '// fallacies-ignore-next-line no-insecure-transport -- REASON',
];

async function ending(root: string, ...argv: string[]) {
  const { code, stdout } = await fallacies(root, ...argv);
  return {
    code,
    lines: stdout
      .slice(stdout.search(/^(?:Passed|Failed)/m))
      .trimEnd()
      .split('\n')
      .map((line) => line.trim()),
  };
}

describe('the last lines of check', () => {
  it('say that the run fails, and the steps that they name make it pass', async () => {
    const root = project(BOTH);
    expect(await ending(root, 'check')).toEqual({
      code: 1,
      lines: [
        'Failed: 2 findings of medium severity or higher fail the run.',
        'Fix them as advised, or preview the edit for 1 of them:',
        'npx --no-install fallacies fix --unsafe --dry-run',
        'If one is wrong, harmless or old, put such a comment for its rule above its line, with your reason:',
        '// fallacies-ignore-next-line require-timeout -- REASON',
        'Or accept all current findings, so that only new ones fail, and commit the file that this writes:',
        'npx --no-install fallacies baseline',
      ],
    });
    const { code, lines } = await ending(root, 'fix', '--unsafe');
    expect([code, lines[0], lines.at(-1)]).toEqual([
      1,
      'Failed: 1 finding of medium severity or higher is left.',
      'npx --no-install fallacies baseline',
    ]);
    await fallacies(root, 'baseline');
    expect(await ending(root, 'check')).toEqual({ code: 0, lines: ['Passed: no new finding of medium severity or higher was found.'] });
    expect((await ending(root, 'fix')).lines[1]).toContain('reads no baseline');
  });

  it('count only the edits of findings that fail the run', async () => {
    const { lines } = await ending(project({ ...BOTH, 'fallacies.config.json': LOW }), 'check');
    expect(lines.slice(0, 2)).toEqual([expect.stringContaining('1 finding of'), 'Fix it as advised.']);
  });

  it('offer no first baseline with --new-since, and none with --no-baseline', async () => {
    const root = commitAll(project({ 'a.js': READ }));
    expect((await ending(root, 'check', '--new-since', 'HEAD')).lines).toEqual([expect.stringContaining('Passed: no new finding')]);
    write(root, 'b.js', INSECURE);
    expect(await ending(root, 'check', '--new-since', 'HEAD')).toEqual({ code: 1, lines: WITHOUT_COMMANDS });
    await fallacies(root, 'baseline');
    const { code, lines } = await ending(root, 'check', '--no-baseline');
    expect([code, lines.join().includes('fallacies baseline')]).toEqual([1, false]);
  });

  it('offer no first baseline for the change that is being checked', async () => {
    const root = commitAll(project({ 'a.js': READ }));
    expect((await ending(root, 'check', '--changed', 'HEAD')).lines).toEqual([expect.stringContaining('found in the changed files')]);
    write(root, 'b.js', INSECURE);
    expect(await ending(root, 'check', '--changed', 'HEAD')).toEqual({ code: 1, lines: WITHOUT_COMMANDS });
  });

  it('keep fix to the paths of the run', async () => {
    const root = project({ 'a.js': READ, 'b.js': READ });
    expect((await ending(root, 'check', 'a.js')).lines).toContain('npx --no-install fallacies fix --unsafe --dry-run a.js');
  });

  it('say that a fix of some paths has passed only there', async () => {
    const root = project(BOTH);
    expect(await ending(root, 'fix', '--unsafe', 'a.js')).toEqual({
      code: 0,
      lines: [expect.stringContaining('in the code that you named')],
    });
    expect((await ending(project({ 'a.js': READ }), 'fix', '--unsafe', '.')).lines).toEqual([expect.stringMatching(/is left\.$/)]);
  });

  it('repeat the options that choose the findings', async () => {
    const { lines } = await ending(project(BOTH), 'check', '--preset', 'strict', '--context', 'server,tooling');
    expect(lines.at(-1)).toContain('fallacies baseline --preset strict --context server,tooling');
  });

  it.each<[Record<string, string>, string[]]>([
    [BOTH, ['--fail-on', 'never']],
    [BOTH, ['--fail-on', 'critical']],
    [{ 'a.js': READ, 'fallacies.config.json': LOW }, []],
    [{ 'a.js': READ, 'fallacies.config.json': LOW }, ['--fail-on', 'low']],
    [{ 'a.js': READ, 'a.test.js': READ }, ['a.test.js', '--fail-on-empty']],
    [{ 'a.js': 'export const a = 0755;' }, []],
    [{ 'a.js': 'export const a = 0755;' }, ['--strict-input']],
    [{ 'a.js': '// fallacies-ignore-next-line require-timeout\nexport const a = 1;' }, ['--strict-suppressions']],
  ])('agree with the exit code (%#)', async (files, flags) => {
    const { code, lines } = await ending(project(files), 'check', ...flags);
    expect(lines[0]).toMatch(code === 0 ? /^Passed: / : /^Failed: /);
  });

  it('go into the output file, and are absent from --quiet and machine formats', async () => {
    const root = project(BOTH);
    expect((await fallacies(root, 'check', '-o', 'report.txt')).stdout).toBe('');
    expect(readFileSync(path.join(root, 'report.txt'), 'utf8')).toContain('\nFailed: ');
    for (const flags of [['--quiet'], ['--format', 'compact'], ['--format', 'gitlab']])
      expect((await fallacies(root, 'check', ...flags)).stdout).not.toContain('Failed');
  });
});

describe('beside findings that fail the run', () => {
  it('only the hotspots about money are printed, unless --long asks for all', async () => {
    const hotspots = async (files: Record<string, string>, ...flags: string[]) =>
      (await fallacies(project({ 'pay.js': PAYS, 'free.js': FREES, ...files }), 'check', ...flags)).stdout
        .match(/^\w+(?=\.js\S+ {2}hotspot)/gm)
        ?.sort();
    expect(await hotspots({})).toEqual(['free', 'pay']);
    expect(await hotspots({ 'b.js': INSECURE })).toEqual(['pay']);
    expect(await hotspots({ 'b.js': INSECURE }, '--long')).toEqual(['free', 'pay']);
  });

  it('the low findings of a rule take one line', async () => {
    const other = "import axios from 'axios';\nexport const get = () => axios.get('https://a.acme.dev');";
    const { stdout } = await fallacies(project({ ...BOTH, 'c.js': other, 'fallacies.config.json': LOW }), 'check');
    expect(stdout.match(/.*require-timeout.*/g)).toEqual([expect.stringMatching(/ low {2}require-timeout {2}and 1 more$/)]);
  });
});

it('names the types of the files that it cannot read', async () => {
  const { stdout } = await fallacies(project({ 'a.js': 'export {};', 'B.svelte': '<p />', 'C.vue': '<template />' }), 'check');
  expect(stdout).toContain('2 of an unsupported type (.svelte, .vue)');
});
