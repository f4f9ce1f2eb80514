/** Ranks the analysis's risks and the reviewers' together, and selects those of the opening page. */
import { compareHarm, SEVERITY_WEIGHT, type Priority } from '../../rules/ranking.ts';
import type { UnrankedRisk } from '../answers/reviewer-risks.ts';
import { riskKinds, type RiskKind } from '../guidelines/risk-kinds.ts';
import type { RankedRisk, SystemRisk } from '../model/review.ts';
import { reaches } from '../model/severity.ts';
import { FIRST_PAGE_SCORE, MAX_REACH, priorityOf } from './risk-score.ts';

const MAX_FIRST_PAGE = 5;
const FAMILIES = new Map(Object.entries<RiskKind>(riskKinds).map(([id, { family }]) => [id, family]));

type Candidate = SystemRisk | UnrankedRisk;

/** Those of the opening page, then the others; each part by harm. */
export function rankRisks(ofAnalysis: readonly SystemRisk[], ofReviewers: readonly UnrankedRisk[]): readonly RankedRisk[] {
  const byHarm = [...ofReviewers, ...ofAnalysis].sort((a, b) => compareHarm(harmOf(a), harmOf(b)));
  const confirmed = byHarm.filter((risk) => !isDraft(risk));
  const selected = selectFirstPage(confirmed);
  const firstPage = [...confirmed.filter((risk) => selected.includes(risk)), ...byHarm.filter(isDraft)].slice(0, MAX_FIRST_PAGE);
  return [...new Set([...firstPage, ...byHarm])].map((risk, index) => ({ ...risk, firstPage: index < firstPage.length, rank: index + 1 }));
}

/**
 * Room goes to the worst risk if it is critical, then to the analysis's worst high or critical risk, then to reviewers' high and
 * critical risks, then to the rest by harm, one of each family. Reviewers' other risks fill what is left.
 */
function selectFirstPage(byHarm: readonly Candidate[]): readonly Candidate[] {
  const deserving = byHarm.filter(deservesFirstPage);
  const ofReviewers = byHarm.filter((risk) => 'origin' in risk);
  const serious = ofReviewers.filter(({ severity }) => reaches(severity, 'high'));
  const byPrecedence = [
    ...deserving.slice(0, 1).filter(({ severity }) => severity === 'critical'),
    ...deserving.filter((risk) => !('origin' in risk) && reaches(risk.severity, 'high')).slice(0, 1),
    ...serious.filter(({ origin }) => origin === 'risk'),
    ...serious.filter(({ origin }) => origin !== 'risk'),
    ...deserving,
  ];
  const families = byPrecedence.map(familyOf);
  const oneOfEachFamily = byPrecedence.filter((risk, index) => families.indexOf(familyOf(risk)) === index);
  return [...new Set([...oneOfEachFamily, ...ofReviewers])].slice(0, MAX_FIRST_PAGE);
}

function deservesFirstPage(risk: Candidate): boolean {
  if (risk.severity === 'low' || risk.stakes === 'telemetry') return false;
  return 'origin' in risk || (risk.score?.total ?? 0) >= FIRST_PAGE_SCORE;
}

/** Answers share families, so that twenty of them do not crowd out everything else. */
function familyOf(risk: Candidate): string {
  if (!('origin' in risk)) return FAMILIES.get(risk.id) ?? risk.id;
  if (risk.origin === 'item') return 'answers to items';
  return risk.origin === 'hotspot' ? `hotspots of ${risk.items[0] ?? ''}` : `entry ${risk.id}`;
}

/** What a person has seen is certain, and wins a tie. */
export function harmOf(risk: Candidate): Priority {
  if (!('origin' in risk)) return priorityOf(risk);
  return { stakes: risk.stakes, severity: risk.severity, weight: SEVERITY_WEIGHT[risk.severity], reach: MAX_REACH };
}

function isDraft(risk: Candidate): boolean {
  return 'origin' in risk && risk.proposed === true;
}
