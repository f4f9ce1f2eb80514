/** What a checklist item says about places in the code. */
import type { Evidence, ItemReview, Place, Review, ReviewedHotspot } from '../../../../checklist/index.ts';
import type { Markup } from '../markup.ts';
import { placeLabel, printedId } from '../phrases.ts';
import { byCause } from './hotspots.ts';
import { failureLabel, idOf, reviewerRiskAt } from './item-evidence.ts';

/** What is said about one place. */
export interface Statement {
  readonly label: string;
  readonly message: string;
  readonly at: Pick<Place, 'path' | 'line'>;
  readonly id?: string | undefined;
  readonly rule?: string | undefined;
  /** The risk or question above the checklist that says it, as markup. */
  readonly statedIn?: string | undefined;
}

/** Four lists, in the order of the report: failures, unknown sites, open hotspots and settled hotspots. */
export function statementsOf(item: ItemReview, review: Review, markup: Markup): readonly (readonly Statement[])[] {
  return [failures(item, review, markup), unknowns(item), hotspotsWith('open', item, review), hotspotsWith('settled', item, review)];
}

/** Hotspots with one cause share the question of the first. */
function hotspotsWith(status: ReviewedHotspot['status'], { hotspots = [] }: ItemReview, review: Review): readonly Statement[] {
  const causes = byCause(hotspots.filter((hotspot) => hotspot.status === status));
  return causes.flatMap((same) => same.map((hotspot) => ofHotspot({ ...hotspot, question: same[0].question }, review)));
}

function failures(item: ItemReview, review: Review, { code }: Markup): readonly Statement[] {
  const { systemRisks = [] } = review;
  const riskThatStates = (site: Evidence): string | undefined => {
    if (site.verdict !== 'breaks') return undefined;
    // A finding has an id and advice that its risk lacks.
    const candidates = site.fingerprint === undefined ? systemRisks : [];
    const own = candidates.find(({ what, at }) => what.startsWith(site.note) && placeLabel(at) === placeLabel(site));
    const risk = reviewerRiskAt(site, item, review) ?? own;
    return risk && `risk ${code(risk.id)}`;
  };
  return item.evidence
    .filter(({ verdict }) => verdict === 'breaks' || verdict === 'accepted')
    .map((site) => ({
      label: failureLabel(site, review),
      message: site.note,
      at: site,
      id: idOf(site),
      rule: site.rule,
      statedIn: riskThatStates(site),
    }));
}

/** An open hotspot says what its rule could not decide at that line. */
function unknowns({ evidence, hotspots = [] }: ItemReview): readonly Statement[] {
  const isAsked = (site: Evidence): boolean =>
    hotspots.some(
      ({ status, rule, location }) =>
        status === 'open' && rule === site.rule && location.path === site.path && location.start.line === site.line,
    );
  return evidence
    .filter((site) => site.verdict === 'unknown' && !isAsked(site))
    .map((site) => ({ label: 'Unknown', message: site.note, at: site }));
}

/** A question gives the place of its first hotspot only, and no note. */
function ofHotspot({ status, question, note, location, fingerprint }: ReviewedHotspot, { questions = [] }: Review): Statement {
  const index = questions.findIndex(({ hotspots = [] }) => hotspots.includes(fingerprint));
  const asked = `question ${index + 1}`;
  return {
    label: status === 'open' ? 'Hotspot' : 'Settled hotspot',
    message: [index < 0 ? question : `See ${asked}.`, note].filter(Boolean).join(' '),
    at: { path: location.path, line: location.start.line },
    id: printedId(fingerprint),
    statedIn: note === undefined && questions[index]?.hotspots?.[0] === fingerprint ? asked : undefined,
  };
}
