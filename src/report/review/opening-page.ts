/** Selects what the opening page says. Every list is bounded, so the page does not grow with the repository. */
import type { RankedRisk, Review, ReviewerRisk, Service } from '../../../checklist/index.ts';
import { count } from '../markdown-text.ts';
import { answerNotes } from './answers.ts';
import { groupBy } from './group-by.ts';
import { hotspotNotes } from './hotspots.ts';
import { firstOf, oneLine, shorten } from './phrases.ts';
import { isDraft, isFromReviewer, risksByRank } from './risks.ts';
import { dismissalNotes } from './triage.ts';

const MAX_SERVICES = 14;
const MAX_EXAMPLES = 3;
const MAX_RISKS = 5;
const MAX_DRAFTS = 3;
const MAX_HEADLINE = 200;
const MAX_REVIEWER_TEXT = 130;
const MAX_BLIND_SPOTS = 4;

export const NO_RISKS = 'No open risk was found. That is no proof that there is none: see the blind spots.';

export const DRAFT_NOTE = 'Drafts change no verdict until confirmed: see fallacies answer --drafts.';

/** All strings are plain text, still to be escaped. */
export interface OpeningPage {
  readonly subject: string;
  readonly byline: string;
  /** Sentences on which services were analysed, and from what. */
  readonly services: readonly string[];
  readonly riskHeading: string;
  readonly risks: readonly RankedRisk[];
  readonly draftHeading: string;
  readonly drafts: readonly ReviewerRisk[];
  /** Says how many reviewers' risks are not among `risks` and `drafts`; empty if all are. */
  readonly moreRisks: string;
  /** Shown instead of an empty list of risks. */
  readonly noRisks: string;
  readonly verdictNotes: readonly string[];
  /** One example of each kind. */
  readonly blindSpots: readonly { readonly kind: string; readonly path: string; readonly count: number }[];
  readonly coverage: string;
}

/** The content of the opening page, apart from the map and the verdicts. */
export function openingPage(review: Review): OpeningPage {
  const { repository, tool, date, service, services = [], systemRisks = [], reviewerRisks = [], blindSpots = [] } = review;
  const commit = repository.commit === undefined ? '' : `, commit ${repository.commit.slice(0, 12)}`;
  const blockingFirst = blindSpots.toSorted((a, b) => b.blocks.length - a.blocks.length);
  const kinds = [...groupBy(blockingFirst, ({ kind }) => kind)].map(([kind, spots]) => ({
    kind,
    path: spots[0].path || '.',
    count: spots.length,
  }));
  const risks = topRisks(review);
  const drafts = topDrafts(review);
  const proposed = reviewerRisks.filter(isDraft).length;
  const total = systemRisks.length + reviewerRisks.length - proposed;
  const noneFound = proposed > 0 ? 'No risk is confirmed yet.' : NO_RISKS;
  const unlisted = reviewerRisks.filter((risk) => !risks.includes(risk) && !drafts.includes(risk)).length;
  return {
    subject: service === undefined ? repository.name : `${repository.name}, service ${service}`,
    byline: `${date}${commit}, by ${tool.name} ${tool.version}.`,
    services: describeServices(services.filter(({ kind }) => kind !== 'unassigned')),
    riskHeading: total > risks.length ? `Top risks (${risks.length} of ${total})` : 'Top risks',
    risks: risks.map(abridged),
    draftHeading: proposed > drafts.length ? `Proposed (${drafts.length} of ${proposed})` : 'Proposed',
    drafts: drafts.map(abridgedEntry),
    moreRisks: unlisted > 0 ? `${count(unlisted, 'more risk')} from reviewers below.` : '',
    noRisks: total === 0 ? noneFound : 'No risk ranks high enough for this page. The details list all that were found.',
    verdictNotes: [...hotspotNotes(review), ...answerNotes(review), ...dismissalNotes(review)],
    blindSpots: kinds.slice(0, MAX_BLIND_SPOTS),
    coverage: describeCoverage(review, kinds.length),
  };
}

/** The confirmed risks of the opening page, with their whole texts. */
export function topRisks(review: Review): readonly RankedRisk[] {
  return risksByRank(review)
    .filter((risk) => risk.firstPage !== false && !isDraft(risk))
    .slice(0, MAX_RISKS);
}

/** The worst drafts, and any others for which the confirmed risks leave room. */
export function topDrafts(review: Review): readonly ReviewerRisk[] {
  return risksByRank(review)
    .filter(isDraft)
    .filter(({ firstPage }, index) => firstPage || index < MAX_DRAFTS);
}

/** A reviewer's texts can be of any length. */
function cut(text: string): string {
  return shorten(oneLine(text), MAX_REVIEWER_TEXT);
}

function abridged(risk: RankedRisk): RankedRisk {
  if (isFromReviewer(risk)) return abridgedEntry(risk);
  const { what, proposedDismissal } = risk;
  return {
    ...risk,
    what: shorten(what, MAX_HEADLINE),
    ...(proposedDismissal !== undefined && { proposedDismissal: cut(proposedDismissal) }),
  };
}

function abridgedEntry(risk: ReviewerRisk): ReviewerRisk {
  const { origin, reason, fix } = risk;
  // An answer has one text, which takes the room of both title and reason.
  const what = origin === 'risk' ? cut(risk.what) : shorten(oneLine(risk.what), 2 * MAX_REVIEWER_TEXT);
  return { ...risk, what, ...(reason !== undefined && { reason: cut(reason) }), ...(fix !== undefined && { fix: cut(fix) }) };
}

/** Follows the first of `total` places. */
export function andMore(total: number): string {
  return total > 1 ? ` (+${total - 1} more)` : '';
}

function describeServices(services: readonly Service[]): readonly string[] {
  if (services.length === 0) return ['No deployable service was found.'];
  const analysed = services.filter((service) => service.analysed).map(({ name }) => name);
  const others = services.filter((service) => !service.analysed).map(({ name, language }) => `${name} (${language})`);
  const untraced = services.filter(({ tracing }) => tracing === 'package').map(({ name }) => name);
  return [
    ...(analysed.length > 0 ? [`${analysed.length} analysed: ${firstOf(analysed, MAX_SERVICES)}.`] : []),
    ...(others.length > 0 ? [`${others.length} not analysed: ${firstOf(others, MAX_SERVICES / 2)}.`] : []),
    ...(untraced.length > 0 ? [`Read as a whole package, since no entry file was traced: ${firstOf(untraced, MAX_EXAMPLES)}.`] : []),
    ...describeVariants(services.flatMap(({ variant }) => variant ?? [])),
  ];
}

function describeVariants(variants: readonly NonNullable<Service['variant']>[]): readonly string[] {
  const judged = [...new Set(variants.map((variant) => variant.judged))];
  const others = [...new Set(variants.flatMap((variant) => variant.others))].filter((name) => !judged.includes(name));
  const rest = others.length > 0 ? ` Not judged: ${firstOf(others, MAX_EXAMPLES)}.` : '';
  return judged.length > 0 ? [`Deployment judged: ${firstOf(judged, MAX_EXAMPLES)}.${rest}`] : [];
}

function describeCoverage({ looked, guidelines, services = [] }: Review, kinds: number): string {
  const items = guidelines.flatMap((guideline) => guideline.items);
  const unchecked = items.filter(({ verdict, undecided }) => verdict === 'review' && undecided === 'not-checked').length;
  const unanalysed = services.filter(({ analysed }) => !analysed).length;
  return [
    kinds > MAX_BLIND_SPOTS && `${count(kinds - MAX_BLIND_SPOTS, 'more kind')} in the details.`,
    kinds === 0 && 'No unreadable file was found.',
    unanalysed > 0 && `Verdicts exclude ${count(unanalysed, 'service')}.`,
    looked.unknown.total > 0 && `${count(looked.unknown.total, 'rule result is', 'rule results are')} unknown.`,
    unchecked > 0 && `This tool does not check ${unchecked} of the ${items.length} items.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
