import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import config from '../../.dependency-cruiser.js';
import { installProgram } from '../../scripts/programs.mjs';

const root = path.resolve(import.meta.dirname, '../..');
const depcruise = path.join(await installProgram('dependency-cruiser'), 'bin/dependency-cruiser.mjs');

/** A file that crosses each border, and one beside it that may import what it does. */
const crossings: Record<string, { readonly from: string; readonly code: string; readonly may?: readonly [from: string, code: string] }> = {
  'extract-knows-syntax-alone': {
    from: 'src/extract/a.ts',
    code: "import type { T } from '../catalog/index.ts';",
    may: ['src/extract/b.ts', "import type { T } from './index.ts';"],
  },
  'catalog-is-data': { from: 'src/catalog/a.ts', code: "import type { T } from '../extract/index.ts';" },
  'link-reads-facts-and-catalog': {
    from: 'src/link/a.ts',
    code: "import type { T } from '../../rules/shared/core/finding.ts';",
    may: ['src/link/b.ts', "import { t } from '../extract/index.ts';\nimport { t as u } from '../catalog/index.ts';"],
  },
  'link-imports-go-down': {
    from: 'src/link/ir/a.ts',
    code: "import { t } from '../values/inner.ts';",
    may: ['src/link/ir/b.ts', "import type { T } from '../values/inner.ts';\nimport { t } from '../query/inner.ts';"],
  },
  'link-is-general': { from: 'src/link/e.ts', code: "import type { T } from '../models/calls/index.ts';" },
  'models-know-no-recogniser': { from: 'src/models/a.ts', code: "import type { T } from '../recognisers/retries/index.ts';" },
  'analysis-through-the-door': {
    from: 'src/models/b.ts',
    code: "import { t } from '../extract/inner.ts';",
    may: ['src/models/c.ts', "import { t } from '../link/values/index.ts';"],
  },
  'link-folders-are-ordered': { from: 'src/link/values/unlisted/a.ts', code: "import { t } from '../inner.ts';" },
  'concepts-meet-at-the-index': {
    from: 'src/recognisers/locks/a.ts',
    code: "import { t } from '../retries/loops/inner.ts';",
    may: ['src/recognisers/locks/b.ts', "import { t } from '../retries/index.ts';"],
  },
  'layers-have-one-entry': {
    from: 'src/recognisers/locks/c.ts',
    code: "import type { T } from '../../link/values/inner.ts';",
    may: ['src/models/calls/b.ts', "import { t } from '../../link/values/index.ts';\nimport { t as u } from './inner.ts';"],
  },
  'contexts-see-one-file': {
    from: 'src/contexts/a.ts',
    code: "import { t } from '../link/index.ts';",
    may: ['src/contexts/b.ts', "import type { T } from '../../rules/shared/core/finding.ts';"],
  },
  'cache-loads-no-analysis': {
    from: 'src/cache/a.ts',
    code: "import { t } from '../extract/index.ts';",
    may: ['src/cache/b.ts', "import type { T } from '../extract/index.ts';"],
  },
  'settings-are-data': { from: 'src/settings/a.ts', code: "import { t } from '../link/index.ts';" },
  'answers-is-a-format': { from: 'checklist/answers/a.ts', code: "import { t } from '../../src/report/index.ts';" },
  'record-changes-need-no-host': { from: 'checklist/answers/record/a.ts', code: "import { t } from '../../../src/report/index.ts';" },
  'citations-compare-text': { from: 'checklist/citations/a.ts', code: "import { t } from '../../src/link/index.ts';" },
  'baseline-compares-findings': { from: 'src/gate/match/a.ts', code: "import { t } from '../../extract/index.ts';" },
  'gate-reads-findings-and-facts': {
    from: 'src/gate/follow/a.ts',
    code: "import type { T } from '../../report/index.ts';",
    may: ['src/gate/follow/b.ts', "import { t } from '../../extract/index.ts';"],
  },
  'traits-follow-no-move': { from: 'src/gate/describe/a.ts', code: "import { own as t } from '../follow/b.ts';" },
  'only-checklist-shares-text': {
    from: 'src/cli/shares-text.ts',
    code: "import { t } from '../report/inner.ts';",
    may: ['checklist/render/shares-text.ts', "import { t } from '../../src/report/inner.ts';"],
  },
  'deployment-reads-manifests': { from: 'src/deployment/a.ts', code: "import { t } from '../report/index.ts';" },
  'system-joins-code-and-deployment': { from: 'src/system/a.ts', code: "import { t } from '../report/index.ts';" },
  'suppress-reads-comments': {
    from: 'src/suppress/a.ts',
    code: "import { t } from '../extract/index.ts';",
    may: ['src/suppress/b.ts', "import type { T } from '../extract/file-facts.ts';"],
  },
  'rules-see-sites-alone': {
    from: 'rules/no-a/index.ts',
    code: "import { t } from '../../src/extract/index.ts';",
    may: ['rules/no-b/index.ts', "import type { T } from '../../src/link/index.ts';\nimport { t } from '../shared/core/finding.ts';"],
  },
  'rules-stand-apart': { from: 'rules/no-c/index.ts', code: "import { t } from '../no-d/index.ts';" },
  'rules-use-no-package': { from: 'rules/no-e/index.ts', code: "import { Command } from 'commander';" },
  'only-hosts-import-checklist': {
    from: 'src/report/b.ts',
    code: "import type { T } from '../../checklist/index.ts';",
    may: ['src/api/a.ts', "import { t } from '../../checklist/index.ts';"],
  },
  'checklist-through-the-door': { from: 'src/api/b.ts', code: "import { t } from '../../checklist/judge/checks/index.ts';" },
  'checklist-reads-judgements': {
    from: 'checklist/page/a.ts',
    code: "import { t } from '../../src/catalog/index.ts';",
    may: ['checklist/page/b.ts', "import { t } from '../../rules/shared/core/finding.ts';"],
  },
  'render-reads-the-review': {
    from: 'checklist/render/html/a.ts',
    code: "import { t } from '../../judge/checks/index.ts';",
    may: ['checklist/render/b.ts', "import { t } from '../../src/report/inner.ts';"],
  },
  'checklist-imports-go-down': {
    from: 'checklist/model/a.ts',
    code: "import type { T } from '../judge/checks/index.ts';",
    may: ['checklist/judge/verdicts/b.ts', "import { t } from '../checks/index.ts';"],
  },
  'checklist-folders-are-ordered': { from: 'checklist/unlisted/a.ts', code: "import { t } from '../judge/checks/index.ts';" },
  'no-type-cycles': { from: 'checklist/model/c.ts', code: "import type { T } from './cycle.ts';" },
  'report-reads-findings': { from: 'src/report/a.ts', code: "import type { T } from '../link/index.ts';" },
  'report-reads-types-alone': { from: 'src/report/c.ts', code: "import { t } from '../../rules/shared/core/finding.ts';" },
  'discover-finds-files': {
    from: 'src/discover/a.ts',
    code: "import { t } from '../link/index.ts';",
    may: ['src/discover/b.ts', "import { readFileSync } from 'node:fs';"],
  },
  'conventions-read-the-catalog': { from: 'src/conventions/a.ts', code: "import { t } from '../link/index.ts';" },
  'importers-need-no-parser': { from: 'src/contexts/by-imports/a.ts', code: "import { t } from '../../link/index.ts';" },
  'reachability-has-its-own-input': {
    from: 'src/reachability/a.ts',
    code: "import type { own as other } from '../engine/analyse.ts';",
    may: ['src/reachability/b.ts', "import type { T } from '../link/index.ts';"],
  },
  'base-needs-no-stage': { from: 'src/base/a.ts', code: "import { t } from '../link/index.ts';" },
  'nothing-imports-a-host': {
    from: 'src/engine/analyse.ts',
    code: "import { t } from '../cli/index.ts';",
    may: ['src/index.ts', "import { t } from './eslint/index.ts';"],
  },
  'hosts-do-not-meet': {
    from: 'src/cli/a.ts',
    code: "import { t } from '../eslint/index.ts';",
    may: ['src/cli/b.ts', "import { t } from '../report/index.ts';\nimport { t as u } from './index.ts';"],
  },
  'through-the-door': { from: 'src/cli/c.ts', code: "import { t } from '../extract/inner.ts';" },
  'one-compiler': {
    from: 'src/extract/walk.ts',
    code: "import { ts } from 'ts-morph';",
    may: ['src/extract/compiler.mjs', "import { ts } from 'ts-morph';"],
  },
  'no-machine-in-pure-stages': {
    from: 'src/report/d.ts',
    code: "import { readFileSync } from 'node:fs';",
    may: ['src/report/e.ts', "import { posix } from 'node:path';\nimport { createHash } from 'node:crypto';"],
  },
  'ships-what-it-imports': {
    from: 'src/cli/d.ts',
    code: "import { format } from 'prettier';",
    may: ['src/cli/e.ts', "import { Command } from 'commander';\nimport { readFileSync } from 'node:fs';"],
  },
  'no-typescript-eslint-root': {
    from: 'src/eslint/a.ts',
    code: "import { ASTUtils } from '@typescript-eslint/utils';",
    may: ['src/eslint/b.ts', "import { RuleCreator } from '@typescript-eslint/utils/eslint-utils';\nimport type { TSESLint } from '@typescript-eslint/utils';"],
  },
  'eslint-is-optional': {
    from: 'src/eslint/c.ts',
    code: "import { ESLint } from 'eslint';",
    may: ['src/eslint/d.ts', "import type { ESLint } from 'eslint';"],
  },
  'no-tooling-in-source': { from: 'src/cli/f.ts', code: "import { t } from '../../bench/index.ts';" },
  'lab-stands-apart': {
    from: 'lab/run.ts',
    code: "import { t } from '../src/link/index.ts';",
    may: ['lab/check.ts', "import { t } from '../src/catalog/index.ts';"],
  },
  'proofs-are-declarations': {
    from: 'lab/proofs/a.ts',
    code: "import { t } from '../daemons/index.ts';",
    may: ['lab/proofs/b.ts', "import { t } from '../harness/proof.ts';"],
  },
  'no-circular': { from: 'src/link/c.ts', code: "import { t } from './cycle.ts';" },
  'not-to-unresolvable': { from: 'src/link/d.ts', code: "import { t } from './nowhere.ts';" },
};

/** The order of link also holds between concepts, and between the folders of one concept. */
const upwardImports = [
  ['src/recognisers/deadlines/a.ts', '../retries/index.ts'],
  ['src/recognisers/retries/delays/a.ts', '../loops/inner.ts'],
  ['src/recognisers/retries/loops/a.ts', '../index.ts'],
] as const;

const forbidden = config.forbidden as readonly { readonly name: string; readonly comment: string }[];
const borders = [...new Map(forbidden.map((rule) => [rule.name, rule])).values()];
const targets = ['src/extract', 'src/catalog', 'src/link', 'src/report', 'src/cli', 'src/eslint', 'rules/no-d', 'checklist', 'checklist/judge/checks', 'bench', 'lab/daemons'];
let project = '';
let crossed: readonly { readonly from: string; readonly rule: { readonly name: string } }[] = [];

beforeAll(() => {
  project = mkdtempSync(path.join(tmpdir(), 'borders-'));
  const write = (file: string, code: string): void => {
    mkdirSync(path.dirname(path.join(project, file)), { recursive: true });
    writeFileSync(path.join(project, file), `${code}\nexport const own = 1;\n`);
  };
  const empty = 'export const t = 1;\nexport type T = number;';
  for (const folder of targets) write(`${folder}/index.ts`, empty);
  for (const file of ['rules/shared/core/finding.ts', 'lab/harness/proof.ts', 'src/report/inner.ts', 'src/extract/file-facts.ts']) write(file, empty);
  for (const file of ['link/query/inner', 'link/values/index', 'link/values/inner', 'extract/inner', 'recognisers/retries/index', 'recognisers/retries/loops/inner']) write(`src/${file}.ts`, empty);
  for (const file of ['index', 'inner']) write(`src/models/calls/${file}.ts`, empty);
  for (const [from, to] of upwardImports) write(from, `import { t } from '${to}';`);
  write('checklist/model/cycle.ts', "import type { own as other } from './c.ts';\nexport type T = typeof other;");
  write('src/link/cycle.ts', "import { own as other } from './c.ts';\nexport const t = other;");
  for (const { from, code, may } of Object.values(crossings)) {
    write(from, code);
    if (may) write(...may);
  }
  for (const name of ['node_modules', 'package.json', 'tsconfig.json', '.dependency-cruiser.js']) {
    symlinkSync(path.join(root, name), path.join(project, name));
  }
  const args = [depcruise, '--config', '.dependency-cruiser.js', '--output-type', 'json', 'src', 'rules', 'checklist', 'bench', 'lab'];
  const { stdout } = spawnSync(process.execPath, args, { cwd: project, encoding: 'utf8', maxBuffer: 2 ** 26 });
  crossed = (JSON.parse(stdout) as { summary: { violations: typeof crossed } }).summary.violations;
});

afterAll(() => rmSync(project, { recursive: true }));

describe('a border', () => {
  it('has a case here', () => {
    expect(borders.map(({ name }) => name).sort()).toEqual(Object.keys(crossings).sort());
  });

  it.each(borders)('$name gives its reason', ({ comment }) => {
    expect(comment.length).toBeGreaterThan(40);
  });

  it.each(Object.entries(crossings))('%s is seen when it is crossed', (name, { from }) => {
    expect(crossed.filter((one) => one.from === from).map(({ rule }) => rule.name)).toContain(name);
  });

  it.each(upwardImports)('%s may not import %s', (from) => {
    expect(crossed.filter((one) => one.from === from).map(({ rule }) => rule.name)).toEqual(['link-imports-go-down']);
  });

  it.each(Object.values(crossings).flatMap(({ may }) => (may ? [may[0]] : [])))('%s may import what it does', (from) => {
    expect(crossed.filter((one) => one.from === from).map(({ rule }) => rule.name)).toEqual([]);
  });
});
