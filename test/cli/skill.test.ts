import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { write } from '../support/git-repository.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const AGENTS = '.agents/skills/distributed-systems-review/SKILL.md';
const CLAUDE = '.claude/skills/distributed-systems-review/SKILL.md';
const repository = (files = {}) => scratch({ '.git/': '', 'src/': '', ...files });
const read = (root: string, file: string) => readFileSync(path.join(root, file), 'utf8');

describe('skill', () => {
  it('writes a valid skill into both folders of the root, from any directory', async () => {
    const root = repository();
    const { code, stdout } = await fallacies(path.join(root, 'src'), 'skill');
    expect([code, stdout]).toEqual([0, expect.stringContaining(`Wrote ../${AGENTS}\nWrote ../${CLAUDE}\n`)]);
    expect(read(root, CLAUDE)).toBe(read(root, AGENTS));
    const { name, description } = parse(read(root, AGENTS).split('---\n')[1] ?? '') as Record<string, string>;
    expect(name).toBe('distributed-systems-review');
    expect(description).toContain('Not for visual or UI design');
  });

  it('prints each part of the guide without writing', async () => {
    const root = repository();
    expect((await fallacies(root, 'skill', '--print')).stdout).toMatch(/^# Reviewing a service.*## 1\. Search for locks/s);
    expect((await fallacies(root, 'skill', '--print', 'recording')).stdout).toMatch(/^# Recording a review/);
    expect((await fallacies(root, 'skill', '--print', '../README')).code).toBe(2);
    expect(readdirSync(root).sort()).toEqual(['.git', 'src']);
  });

  it.each(['guide', 'recording', 'update'])('points every command of the %s page at a package that only backend/ has', async (part) => {
    const root = repository({ 'admin/package.json': '{}', 'backend/package.json': '{}', 'backend/node_modules/.bin/fallacies': '' });
    const commands = async () =>
      new Set((await fallacies(path.join(root, 'backend'), 'skill', '--print', part)).stdout.match(/npx .*?fallacies/g));
    expect(await commands()).toEqual(new Set(['npx --no-install --prefix ./backend fallacies']));
    write(root, 'node_modules/.bin/fallacies', '');
    expect(await commands()).toEqual(new Set(['npx --no-install fallacies']));
  });

  it('sends the agent into a service with root: true', async () => {
    const service = path.join(repository({ 'backend/fallacies.config.json': '{ "root": true }' }), 'backend');
    await fallacies(service, 'skill');
    expect(read(service, AGENTS)).toContain("Run this in the repository's `backend/` directory.");
    for (const part of ['guide', 'update']) {
      expect((await fallacies(service, 'skill', '--print', part)).stdout).toContain("Work in the repository's `backend/` directory.");
    }
  });

  it('leaves its own file alone after git has converted the line endings', async () => {
    const root = repository();
    await fallacies(root, 'skill');
    const converted = read(root, AGENTS).replaceAll('\n', '\r\n');
    write(root, AGENTS, converted);
    expect((await fallacies(root, 'skill')).stdout).toContain(`Up to date: ${AGENTS}\nUp to date: ${CLAUDE}`);
    expect(read(root, AGENTS)).toBe(converted);
  });

  it('replaces the file of another version', async () => {
    const digest = createHash('sha256').update('Olderskill').digest('hex').slice(0, 16);
    const root = repository({ [AGENTS]: `Older skill\n<!-- Written by \`fallacies skill\`: ${digest} -->\n` });
    expect((await fallacies(root, 'skill')).code).toBe(0);
    expect(read(root, AGENTS)).toBe(read(root, CLAUDE));
  });

  it.each([
    ['a file of the user', () => '# Our own review\n'],
    ['an empty file', () => ''],
    ['an edit of its file', (own: string) => own.replace('read all of it', 'skip step 3')],
    ['an addition to its file', (own: string) => `${own}Also check billing.\n`],
  ])('keeps %s, and writes nothing', async (_, change) => {
    const other = repository();
    await fallacies(other, 'skill');
    const text = change(read(other, CLAUDE));
    const root = repository({ [CLAUDE]: text });
    const { code, stderr } = await fallacies(root, 'skill');
    expect([code, stderr]).toEqual([2, expect.stringContaining(`${CLAUDE} cannot be written: this command did not write it`)]);
    expect([read(root, CLAUDE), existsSync(path.join(root, '.agents'))]).toEqual([text, false]);
  });

  it.each(['.claude', '.claude/skills', path.dirname(CLAUDE), CLAUDE])('follows no link at %s out of the repository', async (link) => {
    const [root, outside] = [repository(), scratch()];
    mkdirSync(path.dirname(path.join(root, link)), { recursive: true });
    symlinkSync(link === CLAUDE ? path.join(outside, 'SKILL.md') : outside, path.join(root, link));
    const { code, stderr } = await fallacies(root, 'skill');
    expect([code, stderr]).toEqual([2, expect.stringMatching(/is a (?:broken link|link that leads out of the repository)/)]);
    expect([readdirSync(outside), existsSync(path.join(root, '.agents'))]).toEqual([[], false]);
  });

  it('follows a link from one skills folder to the other', async () => {
    const root = repository({ '.agents/skills/': '', '.claude/': '' });
    symlinkSync('../.agents/skills', path.join(root, '.claude/skills'));
    expect((await fallacies(root, 'skill')).code).toBe(0);
    expect(read(root, CLAUDE)).toContain('fallacies skill --print');
  });

  it('names the skill that a file blocks', async () => {
    const root = repository();
    writeFileSync(path.join(root, '.claude'), '');
    const { code, stderr } = await fallacies(root, 'skill');
    expect([code, stderr]).toEqual([2, expect.stringContaining(`${CLAUDE} cannot be written`)]);
  });

  it('does not pass in silence where the word used to check a folder', async () => {
    const root = repository({ 'skill/index.js': '' });
    const { code, stderr } = await fallacies(root, 'skill');
    expect([code, stderr]).toEqual([2, expect.stringContaining('fallacies check skill')]);
    expect((await fallacies(root, 'skill', '.')).code).toBe(0);
  });
});

describe('explain FILE', () => {
  const names = Array.from({ length: 100 }, (_, index) => `part${index}`);
  const application = {
    'package.json': '{ "private": true, "scripts": { "start": "node src/main.js" } }',
    'src/main.js': [...names, 'locks'].map((name) => `import { ${name} } from './${name}.js';\n${name}();\n`).join(''),
    ...Object.fromEntries(names.map((name) => [`src/${name}.js`, `export function ${name}() {}\n`])),
    'src/locks.js': 'export function locks() {}\n\nexport function forgotten() {\n  return [1].map(() => 2);\n}\n',
    'src/orphan.js': 'export function nobodyCalls() {}\n',
  };

  it.each([
    ['src/locks.js', '  line 3: no reachable code uses forgotten\n'],
    ['src/orphan.js', '  line 1: nothing here imports this file\n'],
    ['src/part1.js', undefined],
  ])('lists the unused code of %s, which has no finding', async (file, unused) => {
    const { stdout } = await fallacies(repository(application), 'explain', file);
    expect(stdout.split('Code that seems to be unused\n')[1]).toBe(unused);
  });

  it('does not take a file that a framework loads by its path for unused, nor what it calls', async () => {
    const root = repository({
      ...application,
      'package.json': '{ "private": true, "dependencies": { "astro": "5", "@astrojs/node": "9" } }',
      'astro.config.mjs': "export default { output: 'server' };",
      'src/middleware.js': "import { recover } from './recovery.js';\nexport const onRequest = (context, next) => recover().then(next);\n",
      'src/recovery.js': "export async function recover() {\n  await fetch('https://jobs.example/resume');\n}\n",
    });
    expect((await fallacies(root, 'explain', 'src/middleware.js')).stdout).not.toContain('unused');
    expect((await fallacies(root, 'explain', 'src/recovery.js')).stdout).toContain('breaks  require-timeout');
  });
});
