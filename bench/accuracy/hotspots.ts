/** `--hotspots`: how many labelled bugs the findings and hotspots of one analysis point at. It prints counts only. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { analyse, Analysis, Hotspot } from '../../src/index.ts';
import { FAMILIES, familyOf } from './families.ts';
import type { LabelSet } from './label.ts';
import { fileName } from './read-labels.ts';
import type { Finding } from './read-sarif.ts';
import { score, type Outcome, type Scope, type ScoredLabel } from './score.ts';

export interface Coverage {
  readonly lines: number;
  readonly hotspots: readonly Finding[];
  readonly byFindings: readonly ScoredLabel[];
  /** With the hotspots that ask about the label's rule. */
  readonly byRule: readonly ScoredLabel[];
  /** With the hotspots of any rule of the label's family. */
  readonly byFamily: readonly ScoredLabel[];
}

/** Analyses each checkout once with the built library and preset `all`. */
export async function measureHotspots(sets: readonly LabelSet[], corpus: string, scope: Scope): Promise<string[]> {
  const entry = path.resolve(import.meta.dirname, '../../dist/index.js');
  if (!existsSync(entry)) throw new Error('the library is not built: npm run build');
  const built = (await import(pathToFileURL(entry).href)) as { analyse: typeof analyse };
  const measured: Coverage[] = [];
  const failures: string[] = [];
  for (const set of sets) {
    const root = path.resolve(corpus, fileName(set.repository));
    if (!existsSync(root)) continue;
    try {
      measured.push(coverageOf(set, await built.analyse({ root, preset: 'all', hotspots: true }), scope));
    } catch (error) {
      failures.push(`not scored: ${set.repository}: ${String(error)}`);
    }
  }
  return [`${measured.length} of ${sets.length} repositories are laid out and scored`, ...reportCoverage(measured), ...failures];
}

/** Holds one analysis against its labels. */
export function coverageOf(set: LabelSet, analysis: Analysis, scope: Scope): Coverage {
  const findings = placesOf(analysis.findings);
  const hotspots = placesOf(analysis.hotspots ?? []);
  const questions = placesOf((analysis.hotspots ?? []).flatMap(oneForEachQuestion));
  const widened = hotspots.flatMap((hotspot) => {
    const family = familyOf(hotspot.rule);
    // The rules of these two groups are about unrelated hazards.
    return family === 'other' || family === 'calls' ? [hotspot] : FAMILIES[family].map((rule) => ({ ...hotspot, rule }));
  });
  return {
    lines: analysis.files.filter(({ judged }) => judged).reduce((sum, { lines }) => sum + lines, 0),
    hotspots,
    byFindings: score(set, findings, scope).labels,
    byRule: score(set, [...findings, ...questions], scope).labels,
    byFamily: score(set, [...findings, ...widened], scope).labels,
  };
}

/** A pause can ask about backoff, jitter and a limit at once. */
function oneForEachQuestion(hotspot: Hotspot): readonly Hotspot[] {
  const { source, askedRules } = hotspot;
  return source === 'failure-pause' && askedRules ? askedRules.map((rule) => ({ ...hotspot, rule })) : [hotspot];
}

function placesOf(reported: readonly Pick<Hotspot, 'rule' | 'location' | 'suppression'>[]): Finding[] {
  return reported
    .filter(({ suppression }) => !suppression)
    .map(({ rule, location }) => ({ rule, path: location.path, line: location.start.line, message: '' }));
}

const HEADLINE_RULES = ['require-timeout', 'require-jitter', 'require-idempotency-key', 'no-wall-clock-ordering', 'require-fencing'];

/** A Markdown table with a row for each family and each headline rule, pooled over the repositories. */
export function reportCoverage(measured: readonly Coverage[]): string[] {
  const lines = measured.reduce((sum, one) => sum + one.lines, 0);
  const rows = [...Object.keys(FAMILIES), 'other', 'all', ...HEADLINE_RULES].map((group) => {
    const belongs = ({ rule }: { readonly rule: string }): boolean => ['all', familyOf(rule), rule].includes(group);
    const share = (key: 'byFindings' | 'byRule' | 'byFamily', wanted: Outcome): string => {
      const labels = measured
        .flatMap((one) => one[key])
        .filter(({ label }) => belongs(label) && (label.verdict === 'bug') === (wanted === 'found'));
      const hits = labels.filter(({ outcome }) => outcome === wanted).length;
      return labels.length === 0 ? '-' : `${hits}/${labels.length} (${((100 * hits) / labels.length).toFixed(1)}%)`;
    };
    const hotspots = measured.flatMap((one) => one.hotspots).filter(belongs).length;
    const density = lines === 0 ? '-' : ((100_000 * hotspots) / lines).toFixed(1);
    return [
      group,
      share('byFindings', 'found'),
      share('byRule', 'found'),
      share('byFamily', 'found'),
      density,
      share('byFindings', 'reported'),
    ];
  });
  const head = [
    'Family or rule',
    'Bugs with a finding',
    'or a hotspot of the rule',
    'or of the family',
    'Hotspots per 100 kLOC',
    'Near misses with a finding',
  ];
  return [`${lines} judged lines`, ...[head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`)];
}
