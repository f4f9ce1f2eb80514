/** The verdict on each guideline, with its reason. It reads only the review, so it also serves stored reports. */
import { guidelineVerdict } from '../../src/base/guideline-verdict.ts';
import { parseReviewerText } from '../../src/base/reviewer-text.ts';
import { count } from '../checks/evidence.ts';
import { pageQuestions, type QuestionDefinition } from '../guidelines/page-questions.ts';
import type { RiskId } from '../guidelines/risk-kinds.ts';
import { lineKey } from '../model/place.ts';
import type { BlindSpot, Evidence, GuidelineReview, OpenWork, Review, Standing } from '../model/review.ts';
import { guidelineOfProblem } from '../sections/contradictions.ts';

const MAX_NAMED = 2;

/** What was looked for, by the kind of risk that is a missing practice. */
const SAFEGUARDS: Readonly<Partial<Record<string, string>>> = {
  'no-breaker': 'a circuit breaker',
  'no-retry-budget': 'a retry budget',
  'hand-made-lock': 'a library behind each lock',
  'scattered-policy': 'one policy for timeouts and retries',
  'no-health-check': 'a health check',
  'no-drain': 'a shutdown handler',
  capacity: 'enough replicas and limits',
  'no-decision-record': 'recent decision records',
} satisfies Partial<Record<RiskId, string>>;

/** By guideline: what its rules and hotspots look for, which is less than its question asks. */
const SOUGHT: Readonly<Partial<Record<number, string>>> = {
  1: 'call without a timeout',
  2: 'unbounded read or fan-out',
  3: 'retry loop or redelivery',
  4: 'lease or ordering by the clock',
  5: 'local state',
  6: 'race on a database',
  7: 'writes in separate steps',
  8: 'remote call in middleware',
  9: 'unawaited remote call',
  10: 'ignored finding',
};

/** Call it again whenever the open work changes. */
export function withStandings(review: Review): Review {
  return { ...review, guidelines: review.guidelines.map((guideline) => ({ ...guideline, standing: standingOf(guideline, review) })) };
}

/** Each guideline has one question that is asked even without hotspots. */
function generalQuestion(number: number): string {
  return (
    Object.values<QuestionDefinition>(pageQuestions).find(({ guideline, hint }) => guideline === number && hint !== undefined)?.question ??
    ''
  );
}

function standingOf(guideline: GuidelineReview, review: Review): Standing {
  const { number } = guideline;
  const isOwn = (work: OpenWork): boolean => work.guidelines.includes(number);
  const faults = review.openWork
    .filter((work) => guidelinesFailedBy(work, review).includes(number))
    .sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  const notSeen = safeguardsNotSeen(number, review);
  const asked = review.pageQuestions.filter((question) => question.guideline === number);
  const hotspots = asked.flatMap(({ places }) => places).filter(({ state }) => state === 'open').length;
  const drafts = review.openWork.filter((work) => isOwn(work) && !faults.includes(work)).length;
  const verdict = guidelineVerdict({
    hasFault: faults.length > 0,
    lacksSafeguard: notSeen.length > 0,
    hasWorkToJudge: hotspots + drafts > 0,
    isProven: guideline.verdict === 'pass',
  });
  const draftText = drafts > 0 ? [count(drafts, 'draft risk')] : [];
  const toJudge = [...(hotspots > 0 ? [count(hotspots, 'hotspot')] : []), ...draftText].join(', ');
  const alsoToJudge = toJudge && `. To judge: ${toJudge}`;
  const alsoNotSeen = notSeen.length > 0 ? `. Not seen: ${notSeen.join(', ')}` : '';
  const reasons = {
    fails: () => firstFew(faults.map((work) => faultText(work, number))) + alsoNotSeen + alsoToJudge,
    'not seen': () => notSeen.join(', ') + alsoToJudge,
    'to judge': () => [...asked.flatMap(({ summary }) => summary ?? []), ...draftText].join('; ') || toJudge,
    holds: () => 'each of its items passes or does not apply',
    'not decided': () => whyUndecided(guideline, review),
  };
  return {
    verdict,
    reason: reasons[verdict](),
    question: generalQuestion(number),
    ...(faults.length > 0 && { faults: faults.map(({ kind, id }) => ({ kind, id })) }),
    ...(notSeen.length > 0 && { notSeen }),
  };
}

/** A problem is listed under one guideline, but fails that of each of its items. A draft fails none. */
function guidelinesFailedBy({ kind, id, guidelines }: OpenWork, { systemRisks, reviewerRisks = [] }: Review): readonly number[] {
  if (kind === 'risk' && reviewerRisks.some((risk) => risk.id === id && risk.proposed)) return [];
  const problems = systemRisks.filter((risk) => !risk.practice && (kind === 'problem' ? risk.id === id : risk.coveredBy?.includes(id)));
  return [...new Set([...guidelines, ...problems.flatMap(({ items }) => items.map((item) => Number.parseInt(item, 10)))])];
}

function firstFew(names: readonly string[]): string {
  return [...names.slice(0, MAX_NAMED), ...(names.length > MAX_NAMED ? [`${names.length - MAX_NAMED} more`] : [])].join('; ');
}

/** `Remote calls lack a timeout (high)`. A reviewer's title loses its markup and its citations. */
function faultText({ title, severity, guidelines }: OpenWork, number: number): string {
  const lines = parseReviewerText(title).flatMap((block) => block.lines);
  const words = lines.map((spans) => spans.flatMap(({ kind, value }) => (kind === 'citation' ? [] : value)).join('')).join(' ');
  const elsewhere = guidelines.includes(number) ? '' : `, see guideline ${guidelines.join(', ')}`;
  return `${words.replace(/[ .]$/, '')} (${severity}${elsewhere})`;
}

/** Where nothing was found, an absence means nothing. A safeguard that only some services lack names them. */
function safeguardsNotSeen(number: number, { systemRisks, services, nothingFound }: Review): readonly string[] {
  if (nothingFound !== undefined) return [];
  const all = services.filter(({ analysed, kind }) => analysed && kind !== 'unassigned');
  return systemRisks
    .filter((risk) => risk.practice && guidelineOfProblem(risk) === number)
    .map(({ id, services: lacking }) => {
      const which = lacking.length === 1 ? lacking.join() : count(lacking.length, 'service');
      return (SAFEGUARDS[id] ?? id) + (lacking.length > 0 && lacking.length < all.length ? ` in ${which}` : '');
    });
}

/** Short, so that most reasons share a terminal's line with their guideline. */
function whyUndecided({ number, items }: GuidelineReview, review: Review): string {
  if (review.nothingFound !== undefined) return 'too little was followed';
  const evidence = items.flatMap((item) => item.evidence);
  const places = (wanted: Evidence['verdict']): number => new Set(evidence.filter(({ verdict }) => verdict === wanted).map(lineKey)).size;
  const hiding = review.blindSpots.filter(({ blocks }) => items.some(({ id }) => blocks.includes(id)));
  const [hidden] = hiding.flatMap((spot) => spot.package ?? untracedPeer(spot, review) ?? []);
  if (places('accepted') > 0) return `a fault is accepted or dismissed in ${count(places('accepted'), 'place')}`;
  if (hidden !== undefined) return `${hidden} was not followed`;
  if (places('unknown') > 0) return 'the rules could not tell';
  const hasSettledHotspots = review.pageQuestions.some((question) => question.guideline === number && question.places.length > 0);
  return places('holds') > 0 || hasSettledHotspots ? 'no fault seen, but rules check only a part' : `no ${SOUGHT[number] ?? 'fault'} seen`;
}

/** `PostgreSQL`, for a client whose calls were not found, unless other calls to that peer were. */
function untracedPeer({ kind, path, line }: BlindSpot, { serviceDependencies }: Review): string | undefined {
  if (kind !== 'untraced client') return undefined;
  const peer = serviceDependencies.find(({ at }) => at.some((place) => place.path === path && place.line === line))?.peer;
  return serviceDependencies.some((one) => one.peer === peer && one.calls > 0) ? undefined : peer;
}
