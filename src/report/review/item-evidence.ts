/** The one piece of evidence that the short checklist shows for an item. */
import type { Evidence, ItemReview, ItemVerdict, Place, Review, ReviewerRisk } from '../../../checklist/index.ts';
import type { Markup } from './markup.ts';
import { asSentence, firstSentence, printedId, shorten } from './phrases.ts';
import { authorOf, DISMISSAL_MARK, marksOf, risksByRank } from './risks.ts';

const MAX_NOTE = 170;

/** The kind of site that explains each verdict. A passing site is no evidence for a partial verdict. */
const DECIDING_SITE: Readonly<Partial<Record<ItemVerdict, Evidence['verdict']>>> = {
  fail: 'breaks',
  partial: 'unknown',
  accepted: 'accepted',
  pass: 'holds',
};

interface Grounds {
  readonly note: string;
  readonly at?: Pick<Place, 'path' | 'line'>;
  readonly id?: string | undefined;
}

/** What the item's verdict rests on, as one line of markup. */
export function itemEvidence(item: ItemReview, review: Review, { text, code, strong, place }: Markup): string {
  const { note, at, id } = appliedAnswer(item, review) ?? openHotspot(item) ?? decidingSite(item, review) ?? withoutSite(item);
  return [
    text(shorten(asSentence(note), MAX_NOTE)),
    ...(at === undefined || at.path === '.' ? [] : [place(at)]),
    ...(id === undefined ? [] : [`(id ${code(id)})`]),
    ...(item.evidence.some((site) => hasProposedDismissal(site, review)) ? [strong(`[${DISMISSAL_MARK}]`)] : []),
    ...pendingEntries(item, review).map((entry) => strong(`[${entry}]`)),
  ].join(' ');
}

/** The id by which `fallacies answer` knows a failing site. */
export function idOf({ reviewerRisk, fingerprint, risk }: Evidence): string | undefined {
  return reviewerRisk ?? (fingerprint === undefined ? risk : printedId(fingerprint));
}

/** `Fails (high)`, `Accepted` or `Dismissed`. */
export function failureLabel(site: Evidence, review: Review): string {
  const { verdict, severity, dismissedBy } = site;
  if (verdict === 'accepted') return dismissedBy === undefined ? 'Accepted' : 'Dismissed';
  return (severity === undefined ? 'Fails' : `Fails (${severity})`) + (hasProposedDismissal(site, review) ? ` [${DISMISSAL_MARK}]` : '');
}

function hasProposedDismissal(site: Evidence, { triage = [] }: Review): boolean {
  return triage.some(({ id, status, dismissed, target }) => {
    if (site.verdict !== 'breaks' || status !== 'proposed' || dismissed === undefined || target === undefined) return false;
    if (target.kind === 'finding') return target.fingerprint === site.fingerprint;
    return id === site.risk && (target.places ?? [target.at]).some(({ path, line }) => path === site.path && line === site.line);
  });
}

/** The reviewer's risk that a failing site is a place of. A hotspot that was answered no does not name its risk. */
export function reviewerRiskAt(
  site: Evidence,
  { hotspots = [] }: ItemReview,
  { reviewerRisks = [], hotspotAnswers = [] }: Review,
): ReviewerRisk | undefined {
  const confirmed = hotspots.find(
    ({ status, question, location }) =>
      status === 'confirmed' && location.path === site.path && location.start.line === site.line && site.note.startsWith(question),
  );
  const answer = confirmed && hotspotAnswers.find(({ fingerprint, also = [] }) => [fingerprint, ...also].includes(confirmed.fingerprint));
  const wanted = answer ? printedId(answer.fingerprint) : site.reviewerRisk;
  return reviewerRisks.find(({ id }) => id === wanted);
}

/** The item's drafts and stale entries: `proposed answer`, `recheck risk`. */
export function pendingEntries(
  { id, hotspots = [] }: ItemReview,
  { answers = [], hotspotAnswers = [], reviewerRisks = [] }: Review,
): readonly string[] {
  const isOfItem = (answered: string): boolean => hotspots.some(({ fingerprint }) => fingerprint.startsWith(answered));
  const given = [
    ...answers.filter(({ item }) => item === id),
    ...hotspotAnswers.filter(({ fingerprint, also = [] }) => [fingerprint, ...also].some(isOfItem)),
  ];
  const risks = reviewerRisks.filter(({ origin, items }) => origin === 'risk' && items.includes(id));
  return [...new Set([...given.flatMap(marksOf).map((mark) => `${mark} answer`), ...risks.flatMap(marksOf).map((mark) => `${mark} risk`)])];
}

function appliedAnswer({ id, verdict }: ItemReview, { answers = [] }: Review): Grounds | undefined {
  const given = answers.find(({ item, status }) => item === id && status === 'applied');
  if (given === undefined || (verdict === 'fail' && given.answer !== 'no')) return undefined;
  const { answer, by, why, at } = given;
  const who = (answer === 'accepted' ? 'Accepted' : `Answered ${answer}`) + (by === undefined ? '' : ` by ${by}`);
  return { note: why === undefined ? `${who}.` : `${who}: ${why}`, at };
}

function decidingSite(item: ItemReview, review: Review): Grounds | undefined {
  const { verdict, evidence } = item;
  const sites = evidence.filter((one) => one.verdict === DECIDING_SITE[verdict]);
  const site = siteOfWorstRisk(sites, review) ?? sites[0];
  if (site === undefined) return undefined;
  const dismissal = review.triage?.find(({ id }) => id === site.dismissedBy);
  if (dismissal?.dismissed !== undefined) return { note: `Dismissed: ${dismissal.dismissed}`, at: site, id: dismissal.id };
  const answered = site.reviewerRisk === undefined ? reviewerRiskAt(site, item, review) : undefined;
  if (answered) return { note: `Answered no by ${authorOf(answered)}: ${answered.what}`, at: site, id: answered.id };
  if (site.verdict === 'breaks')
    return { note: site.reviewerRisk === undefined ? firstSentence(site.note) : site.note, at: site, id: idOf(site) };
  // A rule gives its reason as a clause: `the owner is checked atomically`.
  const needsLabel = site.verdict !== 'accepted' && !site.note.endsWith('.');
  return { note: needsLabel ? `${site.verdict === 'holds' ? 'Holds' : 'Unknown'}: ${site.note}` : site.note, at: site };
}

/** The site that stands for the highest-ranked risk, so that the checklist names the same place as the opening page. */
function siteOfWorstRisk(sites: readonly Evidence[], review: Review): Evidence | undefined {
  for (const { id, at } of risksByRank(review)) {
    const ofRisk = sites.filter((site) => (site.reviewerRisk ?? site.risk) === id);
    if (ofRisk.length > 0) return ofRisk.find(({ path, line }) => path === at.path && line === at.line) ?? ofRisk[0];
  }
  return undefined;
}

/** An open hotspot explains an undecided item better than an unknown site does, and can be answered. */
function openHotspot({ verdict, hotspots = [] }: ItemReview): Grounds | undefined {
  const hotspot = hotspots.find(({ status }) => status === 'open');
  if (hotspot === undefined || verdict === 'fail') return undefined;
  const { question, location, fingerprint } = hotspot;
  return { note: question, at: { path: location.path, line: location.start.line }, id: printedId(fingerprint) };
}

/** An undecided item may still have a hint from the repository. */
function withoutSite({ because, lean }: ItemReview): Grounds {
  return { note: `${because} ${lean?.because[0] ?? ''}` };
}
