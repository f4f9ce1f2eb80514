import { fingerprintsOf, type AnswersFile } from '../../checklist/index.ts';
import type { Hotspot } from '../../rules/finding.ts';
import { resolveAnswers } from '../citations/index.ts';
import { findNegligibleHotspots } from '../engine/hotspots.ts';
import { provenanceOf } from '../engine/provenance.ts';
import type { Analysis } from '../engine/result.ts';
import { openCitations } from './citations.ts';

interface MatchedAnswers {
  readonly answers: AnswersFile | undefined;
  /** Those that are asked about, and the negligible ones that have an answer. */
  readonly hotspots: readonly Hotspot[];
}

/** Resolves the answers against today's code. An answer keeps counting after a release stops asking its question. */
export function matchAnswers(written: AnswersFile | undefined, analysis: Analysis): MatchedAnswers {
  const provenance = provenanceOf(analysis);
  const asked = analysis.hotspots ?? provenance?.hotspots() ?? [];
  if (written === undefined) return { answers: undefined, hotspots: asked };
  const askedIds = new Set(asked.map(({ fingerprint }) => fingerprint));
  const hasUnmatched = answeredIds(written).some((id) => !askedIds.has(id));
  const negligible = provenance && hasUnmatched ? findNegligibleHotspots(provenance.judged, provenance.world) : [];
  const answers = resolveAnswers(written, openCitations(analysis.root), {
    hotspots: [...asked, ...negligible],
    findings: analysis.findings,
  });
  const answered = new Set(answeredIds(answers));
  return { answers, hotspots: [...asked, ...negligible.filter(({ fingerprint }) => answered.has(fingerprint))] };
}

function answeredIds({ hotspots = [] }: AnswersFile): readonly string[] {
  return hotspots.flatMap(fingerprintsOf);
}
