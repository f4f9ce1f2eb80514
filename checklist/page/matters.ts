/** What weighs on a guideline, place by place. The review's verdict and the live one of its page both follow from this list. */
import { riskKinds, type RiskKind } from '../guidelines/risk-kinds.ts';
import { placeKey } from '../judge/risks/risk-sites.ts';
import { guidelineOfProblem } from '../judge/sections/contradictions.ts';
import { faultUnder, lacksPractice, sitesIn } from '../judge/sections/faults.ts';
import type { Matter } from '../model/guideline-verdict.ts';
import type { Evidence, GuidelineReview, Review, SystemRisk } from '../model/review.ts';
import { reaches } from '../model/severity.ts';
import { faultsOf, isGap, plainTitle } from './against.ts';

const KINDS: Readonly<Partial<Record<string, RiskKind>>> = riskKinds;

/** The open problems, risks, drafts and the missing practices that are gaps. Hotspots are counted apart. */
export function openMatters(guideline: GuidelineReview, review: Review): readonly Matter[] {
  const faults = faultsOf(guideline, review);
  const ofWork = faults.flatMap(({ work: { kind, id, title, guidelines }, severity }): readonly Matter[] => {
    const matter = { kind, id, title: plainTitle(title), severity, guidelines };
    const problem = kind === 'problem' ? review.systemRisks.find((risk) => risk.id === id) : undefined;
    const sites = (problem && faultUnder(guideline, problem)?.sites) ?? [];
    const placeOf = placeFinder(id, review);
    // A place in unused code does not raise the problem's severity.
    const capped = ({ severity: own = severity }: Evidence): typeof severity => (reaches(own, severity) ? severity : own);
    return sites.length === 0 ? [matter] : sites.map((site) => ({ ...matter, severity: capped(site), ...placeOf(site) }));
  });
  const drafts = review.openWork
    .filter((work) => work.kind === 'risk' && work.guidelines.includes(guideline.number) && !faults.some((fault) => fault.work === work))
    .map(({ id }): Matter => ({ kind: 'draft', id }));
  const practices = guideline.items.flatMap((item) =>
    review.systemRisks
      .filter(({ id }) => isGap(item.id, id))
      .flatMap((risk) => {
        const placeOf = placeFinder(risk.id, review);
        const lacking = sitesIn(item.evidence, risk).filter((site) => lacksPractice(site, risk));
        return lacking.map((site): Matter => ({ kind: 'practice', id: risk.id, ...placeOf(site) }));
      }),
  );
  return [...ofWork, ...drafts, ...practices];
}

/** What an answer on the page can bring back: a place that is dismissed, and a problem that a risk covers. */
export function closedMatters(guideline: GuidelineReview, { systemRisks, openWork }: Review): readonly Matter[] {
  const dismissed = guideline.items.flatMap((item) =>
    item.evidence.flatMap((site): Matter | [] => {
      const { risk: id = '', dismissedBy, severity = 'low' } = site;
      const kind = KINDS[id];
      if (dismissedBy === undefined || kind === undefined) return [];
      const isPractice = site.practice === true || (kind.practice === true && severity === kind.severity);
      if (!isPractice) return { kind: 'problem', id, title: kind.title, severity, dismissedBy };
      return isGap(item.id, id) ? { kind: 'practice', id, dismissedBy } : [];
    }),
  );
  const isListed = ({ id }: SystemRisk): boolean => openWork.some((work) => work.kind === 'problem' && work.id === id);
  const covered = systemRisks.flatMap((risk): Matter | [] => {
    const { id, what, title = what, coveredBy } = risk;
    const under = coveredBy && !isListed(risk) && faultUnder(guideline, risk);
    return under ? { kind: 'problem', id, title, severity: under.severity, guidelines: [guidelineOfProblem(risk)], coveredBy } : [];
  });
  return [...dismissed, ...covered];
}

/** Gives the position of a site among the places that the page lists for its problem. */
function placeFinder(problem: string, { pageProblems }: Review): (site: Evidence) => Pick<Matter, 'place'> {
  const { places = [] } = pageProblems.find(({ id }) => id === problem) ?? {};
  const byPlace = new Map(places.map(({ at }, index) => [placeKey(at), index]));
  const byFinding = new Map(places.flatMap(({ fingerprints = [] }, index) => fingerprints.map((one) => [one, index] as const)));
  return (site) => ({ place: byFinding.get(site.fingerprint ?? '') ?? byPlace.get(placeKey(site)) });
}
