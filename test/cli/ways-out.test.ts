import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { DEMO } from '../checklist/render/reviews.ts';
import { commitAll, fetching, git, GIT_ENV, write } from '../support/git-repository.ts';
import { checkJson, fallacies, reported } from '../support/real-cli.ts';
import { runCli } from '../support/run-cli.ts';
import { scratch } from '../support/scratch.ts';

const LAUNCHER = 'npx --no-install fallacies ';
const reading = (name: string): string => `export async function load() {
  try { return await (await fetch('https://stock.acme.dev/${name}')).json(); } catch (error) { throw new Error('no stock', { cause: error }); }
}\n`;
const textOf = (root: string, file: string): string => readFileSync(path.join(root, file), 'utf8');

/** A repository whose baseline accepts `old.js`. */
async function adopted(files: Record<string, string> = {}): Promise<string> {
  const root = scratch({ 'package.json': '{}', 'old.js': reading('old'), ...files });
  commitAll(root);
  await fallacies(root, 'baseline');
  return commitAll(root);
}

function commandsIn(output: string, name: string): readonly string[] {
  return output
    .split(/\n|%0A/)
    .map((line) => line.trim())
    .filter((line) => `${line} `.startsWith(`${LAUNCHER}${name} `));
}

/** A shell splits the command, and the program runs in this process. */
async function run(command: string, cwd: string): Promise<void> {
  const words = execFileSync('sh', ['-c', `printf '%s\\0' ${command.slice(LAUNCHER.length)}`], { cwd, encoding: 'utf8' });
  const { code, stderr } = await fallacies(cwd, ...words.split('\0').slice(0, -1));
  expect(code, stderr).toBeLessThan(2);
}

/** Runs the commands of one name that a failing check prints, after which it must pass. */
async function follow(name: string, cwd: string, ...flags: string[]): Promise<readonly string[]> {
  const { code, stdout } = await runCli(['check', ...flags], { cwd, analyse, env: { ...GIT_ENV, COLUMNS: '40' } });
  const commands = [...new Set(commandsIn(stdout, name))];
  expect([code, commands.length > 0]).toEqual([1, true]);
  for (const command of commands) await run(command, cwd);
  expect((await fallacies(cwd, 'check', ...flags)).code).toBe(0);
  return commands.map((command) => command.slice(LAUNCHER.length));
}

describe('the printed baseline command makes the run pass', () => {
  const name = 'baseline';

  it.each(['a b  c.js', "it's.js", '-x.js', 'app/(shop)/[id].js', '$HOME `a`.js', '{a,b}*.js', 'ü;&.js', '#a.js', '~/a.js'])(
    'and names only the failing file %s',
    async (file) => {
      const root = await adopted();
      write(root, file, reading('new'));
      const [command] = await follow(name, root);
      expect(command).not.toBe(name);
      expect(textOf(root, 'old.js')).toBe(reading('old'));
    },
  );

  it.each(['!a.js', 'a\nb.js', '##[a].js'])('without the name %j, which it cannot pass on', async (file) => {
    const root = await adopted();
    write(root, file, reading('new'));
    expect(await follow(name, root)).toEqual([name]);
  });

  it('from a subdirectory, and from outside the root', async () => {
    const root = await adopted({ 'src/empty.js': '' });
    write(root, 'lib/a.js', reading('a'));
    expect(await follow(name, path.join(root, 'src'))).toEqual([`${name} ../lib/a.js`]);
    write(root, 'lib/b.js', reading('b'));
    await follow(name, scratch(), root);
  });

  it('before there is a baseline, for a root that is not the working directory', async () => {
    const outer = scratch({ 'api/.git/': '', 'api/a.js': reading('a') });
    expect(await follow(name, outer, 'api')).toEqual(['baseline api']);
  });

  it('where the file alone would select another root', async () => {
    const root = scratch({ 'package.json': '{}', 'api/package-lock.json': '{}', 'old.js': reading('old') });
    await fallacies(root, 'baseline');
    write(root, 'api/a.js', reading('a'));
    await follow(name, root);
  });

  it('with the options of the run', async () => {
    const root = await adopted({ 'ci/my rules.json': JSON.stringify({ rules: { 'require-timeout': { maxSeverity: 'low' } } }) });
    write(root, 'a.test.js', reading('a'));
    const flags = ['--rule', 'require-timeout', '--context', 'server,test', '--config', 'ci/my rules.json', '--fail-on', 'low'];
    const [command] = await follow(name, root, ...flags);
    expect(command).toContain("--rule require-timeout --context server,test --config 'ci/my rules.json' a.test.js");
  });

  it.each([
    ['--new-since', 'HEAD'],
    ['--changed', 'HEAD'],
    ['--format', 'github'],
  ])('with %s %s', async (...flags) => {
    const root = await adopted();
    write(root, 'a.js', reading('a'));
    expect(await follow(name, root, ...flags)).toEqual([`${name} a.js`]);
  });

  it('with --all-roots, from where that was started', async () => {
    const root = commitAll(scratch({ 'a.js': reading('a'), 'api/fallacies.config.json': '{ "root": true }', 'api/b.js': reading('b') }));
    expect(await follow(name, root, '--all-roots')).toEqual(["baseline . '!api'", 'baseline api']);
  });
});

describe('fix with FILE:LINE', () => {
  const beside = (name: string): string => reading(name).replace('load', name);
  const fixedIn = (root: string): readonly string[] =>
    [...textOf(root, 'old.js').matchAll(/dev\/(\w+)', \{ signal/g)].map(([, name]) => name);

  it('edits only the findings that start there', async () => {
    const root = await adopted();
    write(root, 'old.js', beside('first') + reading('old') + beside('last'));
    expect(await fallacies(root, 'fix', '--unsafe', 'old.js:2', 'old.js:8')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/Fixed 2 findings in 1 file. No findings left at the given lines.[^]*in the code that you named/),
    });
    expect(fixedIn(root)).toEqual(['first', 'last']);
  });

  it('tells two findings on one line apart by the column', async () => {
    const root = await adopted();
    write(root, 'old.js', (beside('first') + reading('old')).replaceAll('\n', ' '));
    await fallacies(root, 'fix', '--unsafe', `old.js:1:${textOf(root, 'old.js').indexOf('fetch') + 1}`);
    expect(fixedIn(root)).toEqual(['first']);
  });

  it.each([
    ['old.js:1', 'no finding starts at old.js:1;'],
    ['old.js:2:1', 'no finding starts at old.js:2:1;'],
    ['.:2', 'no finding starts at .:2;'],
    ['gone.js:2', 'there is no such path: gone.js'],
  ])('refuses %s, and writes nothing', async (place, message) => {
    const root = await adopted();
    expect(await fallacies(root, 'fix', 'old.js:2', place)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) as unknown });
    expect(fixedIn(root)).toEqual([]);
  });
});

describe('the one printed command for edits', () => {
  const UPLOAD = "export const send = (url, form) => fetch(url, { method: 'POST', body: new FormData(form) });\n";
  const RETRY =
    "import retry from 'p-retry';\nexport const rates = () => retry(() => fetch(process.env.RATES, { signal: AbortSignal.timeout(900) }));\n";
  const project = (files: Record<string, string>): string =>
    scratch({ '.git/': '', 'package.json': '{ "dependencies": { "p-retry": "6.2.1" } }', ...files });
  const printed = async (root: string, ...argv: string[]): Promise<readonly string[]> =>
    commandsIn((await fallacies(root, ...argv)).stdout, 'fix').map((command) => command.slice(LAUNCHER.length));

  it.each([{ 'a.js': RETRY }, { 'a.js': UPLOAD }, { 'a.js': RETRY + UPLOAD, 'b.js': reading('b') }])(
    'is a preview, which writes nothing: %#',
    async (files) => {
      const root = project(files);
      expect(await printed(root, 'check')).toEqual(['fix --unsafe --dry-run']);
      await run(`${LAUNCHER}fix --unsafe --dry-run`, root);
      expect(Object.keys(files).map((file) => textOf(root, file))).toEqual(Object.values(files));
    },
  );

  it('has the paths and flags of the run', async () => {
    const root = project({ 'my api/a.js': reading('a'), 'b.js': reading('b') });
    expect(await printed(root, 'check', 'my api', '--rule', 'require-timeout', '--fail-on', 'low')).toEqual([
      "fix --unsafe --dry-run --fail-on low --rule require-timeout 'my api'",
    ]);
  });

  it('follows a plain fix that leaves a timeout, and no preview', async () => {
    const root = project({ 'a.js': RETRY + UPLOAD });
    expect(await printed(root, 'fix')).toEqual(['fix --unsafe --dry-run']);
    expect(await printed(root, 'fix', '--unsafe', '--dry-run')).toEqual([]);
  });
});

it('says to stage the result after --staged, even if the file has left the disk', async () => {
  const root = await adopted();
  write(root, 'a.js', reading('a'));
  git(root, 'add', 'a.js');
  rmSync(path.join(root, 'a.js'));
  expect(await fallacies(root, 'check', '--staged')).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/Then stage what you changed\.\n$/) as string,
  });
});

it('offers no command for text on standard input, or for a call that only --new-since reports', async () => {
  const client = "import axios from 'axios';\nexport const api = axios.create({ baseURL: 'https://a.acme.dev' });\n";
  const root = await adopted({ 'api.js': `${client}export const a = () => api.get('/a');\n` });
  write(root, 'b.js', "import { api } from './api.js';\nexport const b = () => api.get('/b');\n");
  for (const { code, stdout } of [
    await runCli(['check', '--stdin-filename', 'c.js'], { cwd: root, analyse, stdin: reading('c') }),
    await fallacies(root, 'check', '--new-since', 'HEAD', '--fail-on', 'low'),
  ]) {
    expect([code, ...commandsIn(stdout, 'fix'), ...commandsIn(stdout, 'baseline')]).toEqual([1]);
    expect(stdout).toContain('// fallacies-ignore-next-line require-timeout -- REASON');
  }
});

it('the ignore comments of the annotations make the demo pass', async () => {
  const root = scratch({ '.git/': '' });
  cpSync(DEMO, root, { recursive: true });
  const { stdout } = await fallacies(root, 'check', '--format', 'github');
  const comments = [...stdout.matchAll(/above (\S+):(\d+), with your reason:%0A +(.+?)%0A/g)];
  expect(comments.length).toBeGreaterThan(3);
  for (const [, file, line, comment] of comments.toSorted((a, b) => Number(b[2]) - Number(a[2]))) {
    const lines = textOf(root, file).split('\n');
    write(root, file, lines.toSpliced(Number(line) - 1, 0, comment).join('\n'));
  }
  expect((await fallacies(root, 'check', '--strict-suppressions')).code).toBe(0);
});

describe('on GitHub', () => {
  const withSeverity = (maxSeverity: string): string =>
    scratch({
      '.git/': '',
      'a.js': reading('a'),
      'fallacies.config.json': JSON.stringify({ rules: { 'require-timeout': { maxSeverity } } }),
    });

  it.each([
    ['medium', 'medium', 'error'],
    ['medium', 'high', 'warning'],
    ['medium', 'never', 'warning'],
    ['low', 'low', 'error'],
    ['low', 'medium', 'notice'],
  ])('a %s finding under --fail-on %s is a ::%s, and the log and the summary agree', async (severity, failOn, level) => {
    const root = withSeverity(severity);
    const { code, stdout } = await fallacies(root, 'check', '--format', 'github', '--fail-on', failOn, '--summary-file', 'summary.md');
    const fails = level === 'error';
    const [annotation, summary] = [stdout.split('\n')[0], textOf(root, 'summary.md')];
    expect([code, annotation.split(' ')[0]]).toEqual([Number(fails), `::${level}`]);
    expect(stdout).toMatch(fails ? /^Failed: 1 finding/m : /^Passed: /m);
    expect(summary).toMatch(fails ? /^## fallacies\n\n\*\*Failed:\*\* 1 finding/ : /^## fallacies\n\n\*\*Passed:\*\* /);
    for (const way of ['fallacies fix ', 'fallacies-ignore-next-line require-timeout', 'fallacies baseline'])
      expect([annotation.includes(way), summary.includes(way)]).toEqual([fails, fails]);
  });

  it('says where the commands run, if that is not the git root', async () => {
    const root = path.join(scratch({ '.git/': '', 'api/fallacies.config.json': '{ "root": true }', 'api/a.js': reading('a') }), 'api');
    const { stdout } = await fallacies(root, 'check', '--format', 'github', '--summary-file', 'summary.md');
    for (const text of [stdout.split('\n')[0], textOf(root, 'summary.md')]) expect(text).toContain('Run the commands in api/.');
    expect((await fallacies(root, 'check')).stdout).not.toContain('Run the commands');
  });

  it('the summary joins findings only if their advice is the same', async () => {
    const retry = `import axios from 'axios';
export async function load() {
  for (;;) {
    try { return await axios.get('https://stock.acme.dev/items', { timeout: 3000 }); } catch (error) { console.warn(error); }
  }
}\n`;
    const root = scratch({ 'a.js': retry, 'b.js': fetching('a', 'b') });
    const { findings, causes } = await checkJson(root);
    const rows = (await fallacies(root, 'check', '--format', 'md')).stdout.match(/^\| (?:high|medium) .*/gm);
    expect([causes.length, (await reported(root)).length]).toEqual([2, 4]);
    expect(rows).toHaveLength(new Set(findings.map(({ fix }) => fix)).size);
    expect(rows.filter((row) => row.includes('Fix with it'))).toEqual([expect.stringContaining('`b.js:3`')]);
  });
});
