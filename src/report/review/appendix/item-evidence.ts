/** The one piece of evidence that the line of an item shows. */
import type { Evidence, ItemReview, ItemVerdict, Place, Review, ReviewerRisk } from '../../../../checklist/index.ts';
import { authorOf } from '../assignment.ts';
import type { Markup } from '../markup.ts';
import { asSentence, firstSentence, printedId, shorten } from '../phrases.ts';
import { prose, type Entry } from '../prose.ts';
import { DISMISSAL_MARK, risksByRank } from '../risks.ts';
import { isOpen, questionOf, reasonOfVerdict, startingPoint } from './item-question.ts';
import { answerSentence } from './item-remarks.ts';

const MAX_NOTE = 260;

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
  /** Present if the note has a reviewer's words. */
  readonly entry?: Entry;
}

/** The question of an open item, and what the verdict rests on, as one line of markup. */
export function itemEvidence(item: ItemReview, review: Review, markup: Markup): string {
  const { text, code, strong, place } = markup;
  const answer = appliedAnswer(item, review);
  const hotspot = openHotspot(item);
  const { note, at, id, entry } = answer ?? hotspot ?? decidingSite(item, review) ?? withoutSite(item, review);
  const words = note && ((answer ?? hotspot) ? note : shorten(asSentence(note), MAX_NOTE));
  return [
    isOpen(item) && hotspot === undefined && text(questionOf(item, review)),
    entry ? prose(words, entry, markup) : text(words),
    at === undefined ? startingPoint(item, markup) : at.path !== '.' && place(at),
    id !== undefined && `(id ${code(id)})`,
    item.evidence.some((site) => hasProposedDismissal(site, review)) && strong(`[${DISMISSAL_MARK}]`),
  ]
    .filter(Boolean)
    .join(' ');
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
  const wanted = confirmed?.reviewerRisk ?? (answer ? printedId(answer.fingerprint) : site.reviewerRisk);
  return reviewerRisks.find(({ id }) => id === wanted);
}

function appliedAnswer({ id, verdict }: ItemReview, { answers = [] }: Review): Grounds | undefined {
  const given = answers.find(({ item, status }) => item === id && status === 'applied');
  if (given === undefined || (verdict === 'fail' && given.answer !== 'no')) return undefined;
  return { note: answerSentence(given), at: given.citations?.[0] ?? given.at, entry: given };
}

function decidingSite(item: ItemReview, review: Review): Grounds | undefined {
  const { verdict, evidence } = item;
  const sites = evidence.filter((one) => one.verdict === DECIDING_SITE[verdict]);
  const site = siteOfWorstRisk(inServices(sites, review), review) ?? sites[0];
  if (site === undefined) return undefined;
  const dismissal = review.triage?.find(({ id }) => id === site.dismissedBy);
  if (dismissal?.dismissed !== undefined)
    return { note: `Dismissed: ${dismissal.dismissed}`, at: site, id: dismissal.id, entry: dismissal };
  const answered = site.reviewerRisk === undefined ? reviewerRiskAt(site, item, review) : undefined;
  if (answered) return { note: `Answered no by ${authorOf(answered)}: ${answered.what}`, at: site, id: answered.id, entry: answered };
  if (site.verdict === 'breaks') {
    const words = site.reviewerRisk === undefined ? { note: firstSentence(site.note) } : { note: site.note, entry: {} };
    return { ...words, at: site, id: idOf(site) };
  }
  // A rule gives its reason as a clause: `the owner is checked atomically`.
  const needsLabel = site.verdict !== 'accepted' && !site.note.endsWith('.');
  return { note: needsLabel ? `${site.verdict === 'holds' ? 'Holds' : 'Unknown'}: ${site.note}` : site.note, at: site };
}

/** Leaves out code that no service runs, unless there is no other. */
function inServices(sites: readonly Evidence[], { services = [] }: Review): readonly Evidence[] {
  const deployed = new Set(services.filter(({ kind }) => kind !== 'unassigned').map(({ name }) => name));
  const own = sites.filter((site) => site.reviewerRisk !== undefined || site.services?.some((name) => deployed.has(name)));
  return own.length > 0 ? own : sites;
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
function withoutSite(item: ItemReview, review: Review): Grounds {
  return { note: `${reasonOfVerdict(item, review)} ${item.lean?.because[0] ?? ''}`.trim() };
}
