import { symlinkSync } from 'node:fs';
import path from 'node:path';
import { Project } from 'ts-morph';
import { describe, expect, it } from 'vitest';
import { analyse, buildReview, nodeAt, openWorkspace } from '../../src/api/index.ts';
import type { Analysis } from '../../src/engine/result.ts';
import { fetching } from '../support/git-repository.ts';
import { scratch } from '../support/scratch.ts';
import { inMemory, onDisk, SOURCES } from './projects.ts';

const CALL = 'export const get = (url: string) => fetch(url);\n';
const FILES = { 'package.json': '{"name":"shop"}', 'src/a.ts': CALL };
const reported = ({ findings }: Analysis) => findings.map(({ location }) => location.path);
const warned = ({ warnings }: Pick<Analysis, 'warnings'>) => warnings.map((one) => `${one.path}: ${one.message}`);

describe.each([
  ['on disk', onDisk],
  ['in memory', inMemory],
])('a project %s', (_, open) => {
  it('shows a workspace each unsaved change', () => {
    const project = open({ ...FILES, 'src/b.ts': CALL, 'src/old/c.ts': CALL });
    const workspace = openWorkspace({ project });
    const { root } = workspace.judge();
    const steps: [() => unknown, string[]][] = [
      [() => project.getSourceFileOrThrow('b.ts').delete(), ['src/a.ts', 'src/old/c.ts']],
      [() => project.getSourceFileOrThrow('a.ts').move('d.ts'), ['src/d.ts', 'src/old/c.ts']],
      [() => project.getDirectoryOrThrow(path.join(root, 'src/old')).move(path.join(root, 'src/new')), ['src/d.ts', 'src/new/c.ts']],
      [() => project.getSourceFileOrThrow('c.ts').removeText(), ['src/d.ts']],
      [() => project.createSourceFile(path.join(root, 'src/x/e.ts'), CALL), ['src/d.ts', 'src/x/e.ts']],
    ];
    for (const [edit, expected] of steps) {
      expect(workspace.refresh()).toBe(false);
      edit();
      const analysis = workspace.judge();
      expect([reported(analysis), analysis.warnings, analysis.notes]).toEqual([expected, [], []]);
    }
    expect(reported(workspace.judge(['src/x']))).toEqual(['src/x/e.ts']);
  });

  it('follows its settings, and those that they extend', () => {
    const project = open({
      ...FILES,
      'fallacies.config.json': '{"extends":"./base.json"}',
      'base.json': '{"rules":{"require-timeout":"off"}}',
    });
    const workspace = openWorkspace({ project });
    const { root, findings } = workspace.judge();
    expect(findings).toEqual([]);
    project.getFileSystem().writeFileSync(path.join(root, 'base.json'), '{}');
    expect(reported(workspace.judge())).toEqual(['src/a.ts']);
  });

  it('gives nodes behind a byte-order mark and CRLF, and refuses a moved location', async () => {
    const text = `\uFEFF// 😀\r\n\r\n${CALL}`;
    const project = open({ ...FILES, 'src/a.ts': text });
    const created = project.getSourceFileOrThrow('a.ts').getDirectory().createSourceFile('b.ts', text);
    const { findings } = await analyse({ project });
    const texts = () => findings.map(({ location }) => nodeAt(project, location)?.getText());
    expect(texts()).toEqual(['fetch(url)', 'fetch(url)']);
    created.insertStatements(0, 'export {};');
    expect(texts).toThrow('src/b.ts was edited');
  });

  it('names the files that are not judged', async () => {
    const project = open({ 'app/.gitignore': 'b.ts', 'app/a.ts': CALL, 'app/b.ts': CALL, 'app/c.ts': CALL, 'd.ts': CALL });
    project.getSourceFileOrThrow('c.ts').forget();
    const analysis = await analyse({ project, root: project.getSourceFileOrThrow('a.ts').getDirectoryPath() });
    expect(reported(analysis)).toEqual(['a.ts']);
    for (const result of [analysis, buildReview(analysis).looked]) {
      expect(warned(result).sort()).toEqual([
        expect.stringMatching(/d\.ts.*outside the root/),
        expect.stringMatching(/b\.ts.*ignored by git/),
      ]);
      expect(result.notes).toContain('not in the ts-morph project, and so not judged: c.ts');
    }
  });

  it('has the review of the analysed texts, with its own answers', async () => {
    const files = { ...FILES, 'design-review.yml': 'version: 1\nby: team\n' };
    const [project, meta] = [open(files), { repository: { name: 'shop' }, date: '2026-01-01' }];
    const analysis = await analyse({ project, paths: ['src/a.ts'] });
    project.getSourceFileOrThrow('a.ts').delete();
    expect(buildReview(analysis, meta)).toEqual(buildReview(await analyse({ root: scratch(files), paths: ['src/a.ts'] }), meta));
  });
});

it('finds nodes when the root is a link', async () => {
  const [real, root] = [scratch(FILES), path.join(scratch(), 'link')];
  symlinkSync(real, root);
  const project = onDisk(FILES, real);
  expect((await analyse({ project, root })).findings.map(({ location }) => nodeAt(project, location)?.getText())).toEqual(['fetch(url)']);
});

it('asks for the root where a path fits two', async () => {
  const project = inMemory({ 'one/a.ts': CALL, 'two/a.ts': CALL });
  const { findings } = await analyse({ project, root: '/one' });
  await analyse({ project, root: '/two' });
  const files = (root?: string) => findings.map(({ location }) => nodeAt(project, location, root)?.getSourceFile().getFilePath());
  expect(files).toThrow('several analysed roots');
  expect(files('/one')).toEqual(['/one/a.ts']);
});

describe('options', () => {
  it.each<[object, string]>([
    [{ path: ['src'] }, "did you mean 'paths'"],
    [{ project: 'tsconfig.json' }, 'not a ts-morph Project'],
    [{ project: new Project() }, 'no source files'],
    [{ project: inMemory(FILES) }, 'on disk are not read'],
    [{ buffers: new Map([['../b.ts', '']]) }, 'outside the root'],
    [{ buffers: new Map([['package.json', '{}']]) }, 'save package.json'],
  ])('that cannot be used give a warning (%#)', async (wrong, message) => {
    const options = { root: scratch(FILES), ...wrong };
    const analysis = await analyse(options);
    for (const result of [analysis, openWorkspace(options).judge(), buildReview(analysis).looked]) {
      expect(warned(result).filter((text) => text.includes(message))).toHaveLength(1);
    }
  });

  it('replace a file by a buffer, however its path is spelt', async () => {
    const root = scratch(FILES);
    for (const file of [path.join(root, 'src/a.ts'), './src/a.ts']) {
      const analysis = await analyse({ root, buffers: new Map([[file, 'export {};']]) });
      expect(analysis).toMatchObject({ findings: [], warnings: [], files: [{ path: 'src/a.ts' }] });
    }
  });
});

describe('nodeAt after another analysis', () => {
  it('refuses a moved location and its copy, and finds the others', async () => {
    const project = inMemory({ 'a.ts': fetching('a', 'b') });
    const earlier = (await analyse({ project })).findings;
    project
      .getSourceFileOrThrow('a.ts')
      .getFunctionOrThrow('load')
      .insertStatements(1, 'await audit.record(user, Date.now(), 1, 2, 3, 4);');
    const latest = (await analyse({ project })).findings;
    const texts = (findings: Analysis['findings']) => findings.map(({ location }) => nodeAt(project, location)?.getText());
    for (const findings of [earlier, structuredClone(earlier)]) {
      expect(texts(findings.slice(0, 1))).toEqual(["fetch('https://api.example/a')"]);
      expect(() => texts(findings)).toThrow('a.ts was edited');
    }
    for (const findings of [latest, structuredClone(latest)]) expect(texts(findings)[1]).toBe("fetch('https://api.example/b')");
  });

  it('tells two findings with the same range apart', () => {
    const project = inMemory({ 'a.ts': fetching('a') });
    const workspace = openWorkspace({ project });
    const earlier = workspace.judge().findings;
    project.getSourceFileOrThrow('a.ts').replaceWithText(fetching('b'));
    expect(workspace.judge().findings.map(({ location }) => nodeAt(project, location)?.getText())).toEqual([
      "fetch('https://api.example/b')",
    ]);
    for (const findings of [earlier, structuredClone(earlier)]) {
      expect(() => findings.map(({ location }) => nodeAt(project, location))).toThrow('was edited');
    }
  });
});

describe("a project's aliases", () => {
  const tsconfig = (target: string) => JSON.stringify({ compilerOptions: { paths: { '@lib/*': [target] } } });
  const files = {
    'package.json': '{"dependencies":{"axios":"^1.7.0"}}',
    'src/remote/http.ts': "export { default as http } from 'axios';",
    'src/local/http.ts': 'export const http = new Map();',
    'src/a.ts': "import { http } from '@lib/http';\nexport const load = (url: string) => http.get(url);\n",
  };

  it('come from a tsconfig that is not above the sources', async () => {
    const root = scratch({ ...files, 'config/tsconfig.json': tsconfig('../src/remote/*') });
    const project = new Project({ tsConfigFilePath: path.join(root, 'config/tsconfig.json') });
    project.addSourceFilesAtPaths(`${root}/${SOURCES}`);
    const analysis = await analyse({ project });
    expect([reported(analysis), analysis.warnings]).toEqual([['src/a.ts'], []]);
  });

  it.each([onDisk, inMemory])("override the root's tsconfig, but not that of another package (%#)", (open) => {
    const other = { 'other/tsconfig.json': tsconfig('../src/local/*'), 'other/b.ts': files['src/a.ts'] };
    const project = open({ ...files, ...other, 'tsconfig.json': tsconfig('src/local/*') });
    const workspace = openWorkspace({ project });
    expect(reported(workspace.judge())).toEqual([]);
    const aliases = { baseUrl: 'src', paths: { '@lib/*': ['remote/*'] } };
    project.compilerOptions.set(aliases);
    expect(reported(workspace.judge())).toEqual(['src/a.ts']);
  });
});
