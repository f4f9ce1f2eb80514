/** Everything that one build says about a directory, as sorted lines that can be compared. */
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { ESLint } from 'eslint';
import type { FileContext, Finding, Judgement } from '../../rules/shared/core/finding.ts';
import type { Analysis, AnalysisOptions } from '../../src/engine/result.ts';
import type { Location } from '../../src/link/program-facts.ts';

export interface Build {
  readonly analyse: (options: AnalysisOptions) => Promise<Analysis>;
  readonly default: ESLint.Plugin;
}

export interface Subject {
  readonly name: string;
  readonly root: string;
  readonly contexts: readonly FileContext[];
}

/** Loads `dist` of a built checkout. */
export async function loadBuild(checkout: string): Promise<Build> {
  return (await import(pathToFileURL(path.resolve(checkout, 'dist/index.js')).href)) as Build;
}

/** All verdicts and hotspots under preset `all`, with messages, edits, fingerprints and warnings; optionally ESLint's reports too. */
export async function snapshot(build: Build, { root, contexts }: Subject, withEslint: boolean): Promise<string[]> {
  const analysis = await build.analyse({ root, contexts, preset: 'all', hotspots: true });
  return [
    ...analysis.judgements.map(describe),
    ...analysis.findings.map(describeFinding),
    ...(analysis.hotspots ?? []).map(
      (one) => `${place(one.location)} ${one.rule} hotspot ${one.source} ${one.fingerprint} ${one.question}`,
    ),
    ...analysis.warnings.map((warning) => `${warning.path} warning ${warning.message}`),
    ...(withEslint ? await eslintLines(build.default, analysis) : []),
  ].sort();
}

async function eslintLines(plugin: ESLint.Plugin, { root, files, rules }: Analysis): Promise<string[]> {
  const { lint } = await import('../agreement/lint.ts');
  const paths = files.filter(({ judged }) => judged).map((file) => file.path);
  const enabled = Object.fromEntries(rules.map((id) => [`fallacies/${id}`, 'error' as const]));
  return lint(root, paths, plugin, enabled).map((shown) => `${shown.path}:${shown.span} ${shown.rule} eslint ${shown.message}`);
}

function describe({ location, rule, verdict, message, reason, related }: Judgement): string {
  const evidence = related.map((one) => ` [${place(one.location)} ${one.message}]`).join('');
  return `${place(location)} ${rule} ${verdict} ${message ?? reason ?? ''}${evidence}`;
}

function describeFinding({ location, rule, severity, fingerprint, suggestion, unsafeSuggestion }: Finding): string {
  const edits = (suggestion ?? unsafeSuggestion) ? ` ${JSON.stringify({ suggestion, unsafeSuggestion })}` : '';
  return `${place(location)} ${rule} finding ${severity} ${fingerprint}${edits}`;
}

function place({ path: file, start, end }: Location): string {
  return `${file}:${start.line}:${start.column}-${end.line}:${end.column}`;
}

/** The lines that went (`-`) and came (`+`); a repeated line counts as often as it occurs. */
export function difference(before: readonly string[], after: readonly string[]): string[] {
  const balance = new Map<string, number>();
  for (const line of before) balance.set(line, (balance.get(line) ?? 0) - 1);
  for (const line of after) balance.set(line, (balance.get(line) ?? 0) + 1);
  return [...balance.keys()].sort().flatMap((line) => {
    const change = balance.get(line) ?? 0;
    return Array.from({ length: Math.abs(change) }, () => `${change < 0 ? '-' : '+'} ${line}`);
  });
}
