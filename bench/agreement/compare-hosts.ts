import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ESLint } from 'eslint';
import type { Location } from '../../src/link/index.ts';
import { MOVES } from '../../src/contexts/index.ts';
import type { Analysis, AnalysisOptions } from '../../src/engine/result.ts';
import type { Judgement } from '../../rules/shared/core/finding.ts';
import { briefOf, messageFor } from '../../src/eslint/brief.ts';
import { markedRange } from '../../src/eslint/marked-range.ts';
import { Explainer, type Place, type Reason } from './explain.ts';
import { lint, type Shown } from './lint.ts';
import { judgeOpen } from './judge-open.ts';

/** What one host shows and the other does not, and which of the reasons of the architecture allows it. */
export interface Difference extends Shown {
  readonly only: 'cli' | 'eslint';
  /** Absent: none of them does. */
  readonly reason?: Reason;
  /** What the other host says of the place, if anything. */
  readonly other?: string;
}

export interface Comparison {
  readonly cli: readonly Shown[];
  readonly eslint: readonly Shown[];
  readonly differences: readonly Difference[];
  /** Files that ESLint's parser refused. */
  readonly refused: readonly string[];
}

export interface Hosts {
  readonly analyse: (options: AnalysisOptions) => Promise<Analysis>;
  readonly plugin: ESLint.Plugin;
}

const BY_IMPORTERS = { cli: 'only-from-importers', eslint: 'importer-exempts' } as const;

/** Runs all rules of the preset `all` in both hosts over the server code of a repository. */
export async function compareHosts(root: string, { analyse, plugin }: Hosts, { project = false } = {}): Promise<Comparison> {
  const analysis = await analyse({ root, contexts: ['server'], preset: 'all' });
  const paths = analysis.files.filter(({ judged }) => judged).map(({ path }) => path);
  // ESLint tells the context of these by the file alone, and so comes to another.
  const moved = new Set(
    analysis.files
      .filter(({ contextReason }) => Object.values(MOVES).some(({ because }) => because === contextReason))
      .map(({ path }) => path),
  );
  const linted = lint(root, [...new Set([...paths, ...moved])], plugin, {
    rules: Object.fromEntries(analysis.rules.map((rule) => [`fallacies/${rule}`, 'error'])),
    settings: { 'fallacies/project': project },
  });
  const refused = linted.filter(({ rule }) => rule === 'syntax').map(({ path }) => path);
  const eslint = linted.filter(({ rule }) => rule !== 'syntax');
  const cli = analysis.findings
    .filter(({ suppression, location }) => suppression?.by !== 'fallacies-ignore' && !refused.includes(location.path))
    .map(({ rule, location: { path, start, end }, ...words }): Shown => ({
      path,
      rule,
      message: messageFor(briefOf({ ...words, location: { path, start, end } })),
      span: spanOf(root, { path, start, end }),
    }));
  const inCli = new Set(cli.map(keyOf));
  const inEslint = new Set(eslint.map(keyOf));
  const cliOnly = cli.filter((shown) => !inEslint.has(keyOf(shown)));
  const eslintOnly = eslint.filter((shown) => !inCli.has(keyOf(shown)));
  if (cliOnly.length + eslintOnly.length === 0) return { cli, eslint, refused, differences: [] };
  const closed = groupByPlace(analysis.judgements);
  const open = groupByPlace(judgeOpen(root, [...new Set(cliOnly.map(({ path }) => path))], analysis.rules));
  const explainer = new Explainer(root, paths, analysis.rules);
  const difference = (only: Difference['only'], shown: Shown, said: Judgement | undefined): Difference => {
    if (project) return { ...shown, only };
    const reason = said?.seen ?? (moved.has(shown.path) ? BY_IMPORTERS[only] : undefined) ?? explainer.reasonFor(placed(shown), only);
    return { ...shown, only, ...(reason && { reason }), ...(said && { other: `${said.verdict}: ${said.reason ?? said.message ?? ''}` }) };
  };
  return {
    cli,
    eslint,
    refused,
    differences: [
      ...cliOnly.map((shown) => difference('cli', shown, open.get(placeOf(shown)))),
      ...eslintOnly.map((shown) => difference('eslint', shown, closed.get(placeOf(shown)))),
    ],
  };
}

/** The span that ESLint is to mark for a finding. */
function spanOf(root: string, location: Location): string {
  const { start, end } = markedRange(location, readFileSync(join(root, location.path), 'utf8').split(/\r?\n/));
  return `${start.line}:${start.column + 1}-${end.line}:${end.column + 1}`;
}

function placed({ path, rule, message, span }: Shown): Place {
  const [line, column] = span.split('-', 1)[0]?.split(':').map(Number) ?? [];
  return { path, rule, message, line: line ?? 0, column: column ?? 0 };
}

function keyOf({ path, rule, span, message }: Shown): string {
  return [path, rule, span, message].join('\n');
}

function placeOf({ path, rule, span }: Pick<Shown, 'path' | 'rule' | 'span'>): string {
  return `${rule} ${path}:${span.split('-')[0] ?? ''}`;
}

function groupByPlace(judgements: readonly Judgement[]): ReadonlyMap<string, Judgement> {
  return new Map(
    judgements.map((judgement) => {
      const {
        rule,
        location: { path, start },
      } = judgement;
      return [`${rule} ${path}:${start.line}:${start.column}`, judgement];
    }),
  );
}
