/** Scores the sites of a scenario, such as a payment webhook, in many small services. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Finding } from '../../rules/shared/core/finding.ts';
import { fileName } from './read-labels.ts';

export const SCENARIOS = ['money', 'leases', 'sync'] as const;

interface Lines {
  readonly path: string;
  readonly line: number;
  readonly endLine?: number;
}

export interface Site extends Lines {
  readonly repo: string;
  readonly parent: string;
  readonly rule: string;
  /** Other places of the same site. */
  readonly also?: readonly Lines[];
  /** A site without one is a bug. */
  readonly verdict?: 'ok' | 'bug';
  /** Only for the site of a trial: whether the first run on it gave a finding. */
  readonly foundFirst?: boolean;
}

export function readSites(scenario: string): readonly Site[] {
  const text = readFileSync(new URL(`scenarios/${scenario}.jsonl`, import.meta.url), 'utf8');
  return text.split('\n').flatMap((line) => (line.trim() === '' ? [] : (JSON.parse(line) as Site)));
}

/** The lines of a scenario's report. Only the first score is from unseen code, since the rules were mended after it. */
export async function scoreScenario(sites: readonly Site[], corpus: string, list = false): Promise<readonly string[]> {
  const { analyse } = await import('../../src/engine/analyse.ts');
  const rootOf = ({ repo }: Site): string => path.resolve(corpus, fileName(repo));
  const present = sites.filter((site) => existsSync(path.join(rootOf(site), site.path)));
  const found = new Set<Site>();
  for (const root of new Set(present.map(rootOf))) {
    const own = present.filter((site) => rootOf(site) === root);
    const { findings } = await analyse({ root, contexts: ['server'], rules: [...new Set(own.flatMap(({ rule }) => rule.split('|')))] });
    for (const site of own) if (findings.some((finding) => meets(finding, site))) found.add(site);
  }
  const isFound = (site: Site): boolean => found.has(site);
  const isTrial = ({ foundFirst }: Site): boolean => foundFirst !== undefined;
  const wrong = list ? present.filter((site) => isFound(site) === (site.verdict === 'ok')) : [];
  return [
    `trial, first score (stored): ${tally(sites.filter(isTrial), ({ foundFirst }) => foundFirst === true)}`,
    `trial, fitted since: ${tally(present.filter(isTrial), isFound)}`,
    `fitted from the start: ${tally(
      present.filter((site) => !isTrial(site)),
      isFound,
    )}`,
    ...wrong.map((site) => `${isFound(site) ? 'false alarm' : 'missed'}: ${site.repo} ${site.path}:${String(site.line)}`),
    ...new Set(sites.filter((site) => !present.includes(site)).map(({ repo, parent }) => `not laid out, so not scored: ${repo} ${parent}`)),
  ];
}

function meets(finding: Finding, site: Site): boolean {
  return (
    site.rule.split('|').includes(finding.rule) &&
    [finding, ...finding.related].some(({ location: { path: file, start, end } }) =>
      [site, ...(site.also ?? [])].some((at) => at.path === file && start.line <= (at.endLine ?? at.line) && at.line <= end.line),
    )
  );
}

function tally(sites: readonly Site[], isFound: (site: Site) => boolean): string {
  const share = (verdict: Site['verdict']): string => {
    const all = sites.filter((site) => (site.verdict ?? 'bug') === verdict);
    return `${String(all.filter(isFound).length)} of ${String(all.length)}`;
  };
  return `${share('bug')} bugs and ${share('ok')} correct sites are findings`;
}
