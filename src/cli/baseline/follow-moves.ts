/** Asks the linked program about moved and extracted code, and stores the outcome beside the analysis for the next run. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { withMoves, type Baseline, type BaselineEntry, type Links, type Matches } from '../../gate/index.ts';
import { linksOf, type RecordedAnalysis } from '../check/cached-engine.ts';

type Outcome = readonly (BaselineEntry | null)[];

/** `open` are the findings that the hashes have left without an entry. */
export async function followMoves(
  baseline: Baseline,
  matches: Matches,
  open: readonly Finding[],
  analysis: RecordedAnalysis,
  textOf: (path: string) => string | undefined,
): Promise<Matches> {
  const findings = [...matches.keys(), ...open];
  const question = [baseline.entries, findings.map((finding) => [finding.fingerprint, matches.get(finding)?.fingerprint])];
  let outcome = analysis.cache?.loadDerived(question) as Outcome | undefined;
  if (outcome === undefined) {
    // This loads the compiler, which a cached run otherwise does without.
    const { parserOf } = await import('../../gate/follow/index.ts');
    const paths = analysis.files.filter(({ context }) => context === 'server').map(({ path }) => path);
    const { links, hasFailed } = watched(await linksOf(analysis));
    const followed = withMoves(baseline, matches, open, { paths, textOf, fileAt: parserOf(textOf), links });
    outcome = findings.map((finding) => followed.get(finding) ?? null);
    if (!hasFailed()) analysis.cache?.saveDerived(question, outcome);
  }
  return new Map(outcome.flatMap((entry, index) => (entry && findings[index] ? [[findings[index], entry] as const] : [])));
}

/** A search can fail for lack of memory, which the next run may have. */
function watched(program: Links): { readonly links: Links; readonly hasFailed: () => boolean } {
  let failures = 0;
  const counted = <T>(answer: T): T => {
    if (answer === undefined) failures += 1;
    return answer;
  };
  return {
    links: { usesIn: (...question) => counted(program.usesIn(...question)), importsOf: (path) => counted(program.importsOf(path)) },
    hasFailed: () => failures > 0,
  };
}
