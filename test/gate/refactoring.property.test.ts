import { readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import plugin from '../../src/eslint/index.ts';
import { commitAll, git, write } from '../support/git-repository.ts';
import { checkJson, fallacies } from '../support/real-cli.ts';
import { DEPENDENCIES, HOTSPOT_EDITS, REFACTORINGS, type Edit, type Names } from '../support/refactorings.ts';
import { PLACE_TAKERS } from '../support/replacements.ts';
import { violations } from '../support/schemas.ts';
import { scratch } from '../support/scratch.ts';

const SEED = Number(process.env.PROPERTY_SEED ?? 1);
const SINCE = ['--no-baseline', '--new-since', 'HEAD'];
const NAMES = fc.record({
  fn: fc.constantFrom('load', 'admit', 'refresh', 'settle'),
  noun: fc.constantFrom('pets', 'hides', 'crates', 'plots'),
  padding: fc.constantFrom('', '\n\n', '// A note.\nexport const port = 80;\n'),
});

const PROJECT = {
  'package.json': JSON.stringify({ dependencies: DEPENDENCIES, workspaces: ['src/*'] }),
  'jsconfig.json': JSON.stringify({ compilerOptions: { paths: { '@app/*': ['./src/*'] } } }),
};

interface Case extends ReturnType<Edit> {
  /** Also its folder. */
  readonly name: string;
}

/** Each edit several times, with other names and with a peer of its own. */
async function casesOf(edits: Readonly<Record<string, Edit>>, numRuns = 3): Promise<readonly Case[]> {
  const cases: Case[] = [];
  for (const [index, [title, edit]] of Object.entries(edits).entries()) {
    for (const [round, drawn] of (await fc.sample(NAMES, { seed: SEED + index, numRuns })).entries()) {
      const name = `${title.replace(/\W+/g, '-')}-${round}`;
      const names: Names = { ...drawn, fn: `${drawn.fn}${index}x${round}`, url: `https://peer-${index}-${round}.example` };
      cases.push({ name, ...edit(names) });
    }
  }
  return cases;
}

const filesOf = (cases: readonly Case[], side: 'before' | 'after'): Record<string, string> =>
  Object.fromEntries(cases.flatMap((one) => Object.entries(one[side]).map(([file, text]) => [`src/${one.name}/${file}`, text])));

async function edited(cases: readonly Case[], flags: readonly string[]): Promise<string> {
  const root = commitAll(scratch({ ...PROJECT, ...filesOf(cases, 'before') }));
  await fallacies(root, 'baseline', ...flags);
  for (const file of Object.keys(filesOf(cases, 'before'))) rmSync(path.join(root, file));
  for (const [file, text] of Object.entries(filesOf(cases, 'after'))) write(root, file, text);
  git(root, 'add', '-A');
  return root;
}

const foldersOf = (paths: readonly string[]): readonly string[] => paths.map((file) => file.split('/')[1] ?? '').sort();
const expected = (cases: readonly Case[], hasDiff = true): readonly string[] =>
  cases.flatMap(({ name, added, withoutDiff = added }) => Array<string>(hasDiff ? added : withoutDiff).fill(name)).sort();

describe.each([
  ['a move or an edit', await casesOf(REFACTORINGS), ['require-timeout', 'no-remote-call-in-transaction']],
  ['an extraction or a replacement', await casesOf(PLACE_TAKERS, 2), ['require-timeout', 'require-jitter', 'require-idempotency-key']],
])('%s makes nothing new, and hides no new fault', (_kind, cases, ids) => {
  const rules = ids.flatMap((id) => ['--rule', id]);
  const shown = async (root: string, ...flags: readonly string[]) =>
    foldersOf(
      (await checkJson(root, ...rules, ...flags)).findings.filter(({ suppression }) => !suppression).map(({ location }) => location.path),
    );

  it('at each gate, and after pruning', async () => {
    const root = await edited(cases, rules);
    const all = await checkJson(root, ...rules, '--no-baseline');
    expect(violations('findings', all)).toEqual([]);
    expect(new Set(await shown(root, '--no-baseline'))).toEqual(new Set(cases.map(({ name }) => name)));
    for (const gate of [[], SINCE, ['--staged']])
      expect(await shown(root, ...gate), gate.join(' ')).toEqual(expected(cases, gate.includes('--new-since')));
    // This mode does not judge a file that only imports the edited constant.
    const staged = cases.filter(({ before, after }) => before['a.js'] !== after['a.js'] || !('b.js' in before));
    expect(await shown(root, '--staged-only', ...SINCE)).toEqual(expected(staged));
    await fallacies(root, 'baseline', '--prune', ...rules);
    expect(violations('baseline', JSON.parse(readFileSync(path.join(root, 'fallacies-baseline.json'), 'utf8')))).toEqual([]);
    expect(await shown(root)).toEqual(expected(cases, false));
  });

  it('in ESLint', async () => {
    const some = cases.filter(({ name }) => name.endsWith('-0'));
    const root = await edited(some, []);
    const linter = new Linter({ cwd: root });
    const linted = Object.entries(filesOf(some, 'after')).flatMap(([file, text]) =>
      linter.verify(text, [plugin.configs.parser, plugin.configs.check], path.join(root, file)).map(() => file),
    );
    const checked = (await checkJson(root)).findings.map(({ location }) => location.path);
    expect(checked).not.toEqual([]);
    expect(linted.sort()).toEqual(checked.sort());
  });
});

/** Each rewrites the imports between the files of a case, and adds what the new form needs. */
const IMPORT_FORMS = {
  'an alias': (name, files) => withSpecifiers(files, (file) => `@app/${name}/${file}`),
  'a workspace package': (name, files) => ({
    ...withSpecifiers(files, (file) => `@cases/${name.toLowerCase()}/${file}`),
    'package.json': JSON.stringify({ name: `@cases/${name.toLowerCase()}`, dependencies: DEPENDENCIES }),
  }),
  'export *': (_name, files) => ({
    ...withSpecifiers(files, (file) => `./all-of-${file}`),
    ...Object.fromEntries(Object.entries(files).map(([file, text]) => [`all-of-${file}`, barrelOf(file, text)])),
  }),
};
const withSpecifiers = (files, specifierOf) =>
  Object.fromEntries(
    Object.entries(files).map(([file, text]) => [file, text.replaceAll(/from '\.\/([^']+)'/g, (_, to) => `from '${specifierOf(to)}'`)]),
  );
const barrelOf = (file, text) =>
  `export * from './${file}';\n${text.includes('export default') ? `export { default } from './${file}';\n` : ''}`;

it.each(Object.entries(IMPORT_FORMS))('an extraction through %s is judged as one through a path', async (_form, rewrite) => {
  const cases = (await casesOf(PLACE_TAKERS, 1))
    .filter(({ after }) => Object.values(after).some((text) => text.includes("from './")))
    .map((one) => ({ ...one, before: rewrite(one.name, one.before), after: rewrite(one.name, one.after) }));
  const rules = ['require-timeout', 'require-jitter', 'require-idempotency-key'].flatMap((id) => ['--rule', id]);
  const root = await edited(cases, rules);
  expect(cases.length).toBeGreaterThan(15);
  for (const gate of [[], SINCE]) {
    const { findings } = await checkJson(root, ...rules, ...gate);
    expect(foldersOf(findings.map(({ location }) => location.path)), gate.join(' ')).toEqual(expected(cases, gate === SINCE));
  }
  const linter = new Linter({ cwd: root });
  const config = [plugin.configs.parser, plugin.configs.check];
  const linted = Object.entries(filesOf(cases, 'after'))
    .filter(([file]) => file.endsWith('.js'))
    .flatMap(([file, text]) => linter.verify(text, config, path.join(root, file)).map(() => file));
  expect(linted.sort()).toEqual((await checkJson(root)).findings.map(({ location }) => location.path).sort());
});

it('an edited hotspot is not new, and an added one is', async () => {
  const cases = await casesOf(HOTSPOT_EDITS);
  const root = await edited(cases, []);
  const shown = async (...flags: readonly string[]) => {
    const { hotspots = [] } = await checkJson(root, '--show', 'hotspots', ...flags);
    return foldersOf(hotspots.filter(({ rule }) => rule === 'require-idempotency-key').map(({ location }) => location.path));
  };
  expect(new Set(await shown())).toEqual(new Set(cases.map(({ name }) => name)));
  expect(await shown(...SINCE)).toEqual(expected(cases));
});
