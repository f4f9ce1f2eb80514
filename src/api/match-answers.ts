import { fingerprintsOf, type AnswersFile } from '../../checklist/index.ts';
import type { Hotspot } from '../../rules/finding.ts';
import { resultOf } from '../base/recording.ts';
import { resolveAnswers } from '../citations/index.ts';
import { openCitations } from './citations.ts';
import type { ReviewEvidence } from './review-evidence.ts';

interface MatchedAnswers {
  readonly answers: AnswersFile | undefined;
  /** Those that are asked about, and the negligible ones that have an answer. */
  readonly hotspots: readonly Hotspot[];
}

/** Resolves the answers against today's code. An answer keeps counting after a release stops asking its question. */
export function matchAnswers(written: AnswersFile | undefined, root: string, evidence: ReviewEvidence): MatchedAnswers {
  const { analysis, hotspots: asked, negligibleHotspots } = evidence;
  if (written === undefined) return { answers: undefined, hotspots: asked };
  const askedIds = new Set(asked.map(({ fingerprint }) => fingerprint));
  const hasUnmatched = answeredIds(written).some((id) => !askedIds.has(id));
  const negligible = hasUnmatched ? resultOf(negligibleHotspots) : [];
  const answers = resolveAnswers(written, openCitations(root), {
    hotspots: [...asked, ...negligible],
    findings: analysis.findings,
  });
  const answered = new Set(answeredIds(answers));
  return { answers, hotspots: [...asked, ...negligible.filter(({ fingerprint }) => answered.has(fingerprint))] };
}

function answeredIds({ hotspots = [] }: AnswersFile): readonly string[] {
  return hotspots.flatMap(fingerprintsOf);
}
