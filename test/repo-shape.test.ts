import { existsSync, readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import ignore from 'ignore';
import { satisfies } from 'semver';
import { describe, expect, it } from 'vitest';
import { rules } from '../rules/registry.ts';
import { programSets } from '../scripts/programs.mjs';

const root = path.resolve(import.meta.dirname, '..');
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const has = (file: string): boolean => existsSync(path.join(root, file));

function folders(parent: string): string[] {
  if (!has(parent)) return [];
  return readdirSync(path.join(root, parent), { withFileTypes: true }).filter((entry) => entry.isDirectory()).map((entry) => entry.name).sort();
}

function filesUnder(...parents: string[]): string[] {
  return parents.filter(has).flatMap((parent) =>
    readdirSync(path.join(root, parent), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)).split(path.sep).join('/')),
  ).sort();
}

const isCode = (file: string): boolean => /\.(ts|js|mjs)$/.test(file);
const source = filesUnder('src', 'rules', 'checklist').filter(isCode);
// A lab may be installing into lab/.packages.
const labFolders = folders('lab').filter((name) => name !== '.packages').map((name) => `lab/${name}`);
const labFiles = readdirSync(path.join(root, 'lab')).map((name) => `lab/${name}`);
const code = [...source, ...[...filesUnder('test', 'scripts', 'bench', ...labFolders), ...labFiles].filter(isCode)];

describe('the root', () => {
  const folderNames = ['bench', 'checklist', 'docs', 'fixtures', 'lab', 'rules', 'schema', 'scripts', 'src', 'test'];
  const documents = ['CHANGELOG.md', 'CONTRIBUTING.md', 'LICENSE', 'README.md'];
  const manifests = ['action.yml', 'package-lock.json', 'package.json'];
  const buildSettings = ['tsconfig.build.json', 'tsconfig.json', 'tsconfig.source.json', 'vitest.config.ts'];
  const lintSettings = ['eslint.config.js', 'knip.jsonc', 'oxlint.typed.jsonc', 'self-check.json'];

  // A contributor's editor may add hidden files.
  it('holds only what is listed here, hidden or ignored by git', () => {
    const ignored = ignore().add(read('.gitignore'));
    const names = readdirSync(root).filter((name) => !name.startsWith('.') && !ignored.ignores(`${name}/`));
    expect(names.sort()).toEqual([folderNames, documents, manifests, buildSettings, lintSettings].flat().sort());
  });
});

describe('a rule', () => {
  const ids = folders('rules').filter((name) => name !== 'shared');

  it('stands in the registry under the name of its folder', () => {
    expect(rules.map((rule) => rule.id)).toEqual(ids);
  });

  it('has its tests in test/rules/RULE, or in test/rules/shared if they span rules', () => {
    const homes = [...ids, 'shared', 'cases.test.ts', 'fixtures.test.ts', 'pages.test.ts', 'whole-advice.test.ts'];
    expect(filesUnder('test/rules').filter((file) => isCode(file) && !homes.includes(file.split('/')[2] ?? ''))).toEqual([]);
  });

  describe.each(ids)('%s', (id) => {
    const page = has(`rules/${id}/index.md`) ? read(`rules/${id}/index.md`) : '';
    const cases = filesUnder(`fixtures/rules/${id}`).map(read);

    it('has a page', () => {
      expect(page.split('\n')[0]).toBe(`# ${id}`);
    });

    it('leaves nothing to be written', () => {
      expect(page + read(`rules/${id}/index.ts`)).not.toMatch(/\bTODO\b/);
      expect([...page.matchAll(/^## .+\n\s*(?=## |$(?![\s\S]))/gm)]).toEqual([]);
    });

    it('names each of its options on its page', () => {
      const { properties = {} } = (rules.find((rule) => rule.id === id)?.options.schema ?? {}) as { properties?: object };
      const options = page.split('## Options')[1]?.split('\n## ')[0] ?? '';
      expect(Object.keys(properties).filter((name) => !options.includes(`\`${name}\``))).toEqual([]);
    });

    it('has a case that holds', () => {
      const mark = new RegExp(`holds: ([\\w-]+, *)*${id}(?![\\w-])`);
      expect(cases.some((text) => mark.test(text))).toBe(true);
    });

    it('answers items of the checklist', () => {
      const items = rules.find((rule) => rule.id === id)?.items ?? [];
      expect(items.filter((item) => !/^([1-9]|10)\.[1-9]\d*$/.test(item))).toEqual([]);
      const checklist = filesUnder('checklist').filter(isCode).map(read).join('\n');
      expect(items.filter((item) => checklist !== '' && !checklist.includes(`'${item}'`))).toEqual([]);
    });
  });
});

describe('a stage', () => {
  const stages = folders('src').filter((stage) => source.some((file) => file.startsWith(`src/${stage}/`)));

  it.each(stages)('%s says in at most 30 lines what it takes, gives and may not', (stage) => {
    expect(has(`src/${stage}/README.md`)).toBe(true);
    // The recognisers' page also has a generated row for each folder.
    const rows = stage === 'recognisers' ? folders('src/recognisers').length : 0;
    expect(read(`src/${stage}/README.md`).trimEnd().split('\n').length - rows).toBeLessThanOrEqual(30);
  });

  // The command line is a program and has main.ts instead. The modules of base are imported one by one.
  it.each(stages.filter((stage) => stage !== 'cli' && stage !== 'base'))('%s has a door of under 40 lines', (stage) => {
    expect(has(`src/${stage}/index.ts`)).toBe(true);
    expect(read(`src/${stage}/index.ts`).trimEnd().split('\n').length).toBeLessThan(40);
  });
});

describe('a file', () => {
  it('does not switch type checking off', () => {
    const exempt = /@ts-nocheck\b/;
    expect(code.filter((file) => file !== 'test/repo-shape.test.ts' && exempt.test(read(file)))).toEqual([]);
  });

  it('is named after its idea', () => {
    // A data file, and its proof, bear the name of their library; a retry helper is the field's own word for the idea.
    const isNamed = (file: string) => ['src/catalog/libraries/', 'lab/proofs/', 'src/recognisers/retries/helpers/'].some((folder) => file.startsWith(folder));
    expect(code.filter((file) => !isNamed(file) && /(^|\/)(utils?|helpers?|misc|common|.*manager)\.\w+$|\/(utils?|helpers?|misc|common)\//i.test(file))).toEqual([]);
  });
});

describe('a dependency', () => {
  const manifest = JSON.parse(read('package.json')) as Record<'dependencies' | 'devDependencies' | 'peerDependencies', Record<string, string>>;
  const used = [...new Set([manifest.dependencies, manifest.devDependencies, manifest.peerDependencies].flatMap(Object.keys)), ...programSets().flatMap(({ names }) => names)].sort();
  const lockFiles = ['package-lock.json', ...programSets().map(({ folder }) => path.relative(root, path.join(folder, 'package-lock.json')))];
  const reasons = read('CONTRIBUTING.md').split('\n## Dependencies')[1]?.match(/^- \*\*.+/gm) ?? [];
  const explained = [...reasons.join('\n').matchAll(/`([^`]+)`/g)];

  it('has its reason in CONTRIBUTING, and no reason stands there without its dependency', () => {
    expect(explained.map(([, name]) => name).sort()).toEqual(used);
  });

  it.each(lockFiles)('of %s runs on the oldest supported Node', (file) => {
    const lock = JSON.parse(read(file)) as { packages: Record<string, { engines?: { node?: string }; optional?: boolean }> };
    const newer = Object.entries(lock.packages).filter(([, { engines, optional }]) => optional !== true && !satisfies('26.0.0', engines?.node ?? '*'));
    expect(newer.map(([name]) => name)).toEqual([]);
  });

  it.each(lockFiles)('of %s comes from no particular host', (file) => {
    expect(read(file)).not.toMatch(/"resolved"|registry\./);
  });
});
