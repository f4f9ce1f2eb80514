/** Gives each risk the one place in the report where its reason is stated. */
import type { Decision, RankedRisk, Review } from '../../../../checklist/index.ts';
import { isFromReviewer, isSerious, risksByRank } from '../risks.ts';

/** Beside decisions, the next serious risks fill the list of other top risks up to this length. */
const MIN_OTHER_RISKS = 3;

export interface NumberedDecision {
  readonly decision: Decision;
  /** From 1. */
  readonly number: number;
  /** By rank. */
  readonly risks: readonly RankedRisk[];
}

export interface PlacedRisks {
  readonly ranked: readonly RankedRisk[];
  readonly decisions: readonly NumberedDecision[];
  /** The first decision that names a risk states it. */
  readonly statedIn: ReadonlyMap<RankedRisk, NumberedDecision>;
  readonly top: readonly RankedRisk[];
  readonly appendix: readonly RankedRisk[];
}

export function placeRisks(review: Review): PlacedRisks {
  const ranked = risksByRank(review);
  const decisions = (review.decisions ?? []).map((decision, index) => ({
    decision,
    number: index + 1,
    risks: ranked.filter(({ id }) => decision.risks.includes(id)),
  }));
  const statedIn = new Map(decisions.toReversed().flatMap((numbered) => numbered.risks.map((risk) => [risk, numbered] as const)));
  const undecided = ranked.filter((risk) => !statedIn.has(risk));
  // A meeting with decisions has no time for a risk that its reviewer proposes to dismiss.
  const candidates =
    decisions.length === 0 ? undecided : undecided.filter((risk) => isFromReviewer(risk) || risk.proposedDismissal === undefined);
  const next = decisions.length === 0 ? [] : candidates.filter(isWorthRaising).slice(0, MIN_OTHER_RISKS);
  const top = candidates.filter((risk) => mustLead(risk) || next.includes(risk));
  return { ranked, decisions, statedIn, top, appendix: undecided.filter((risk) => !top.includes(risk)) };
}

/** The reviewers' risks can fill the five ranks of `firstPage`, which must not hide a critical finding. */
function mustLead(risk: RankedRisk): boolean {
  if (risk.firstPage === true) return true;
  return isFromReviewer(risk) ? isSerious(risk) : risk.severity === 'critical';
}

function isWorthRaising(risk: RankedRisk): boolean {
  return isFromReviewer(risk) ? risk.severity !== 'low' : isSerious(risk);
}
