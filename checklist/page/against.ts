/** What speaks against a guideline, in the names of the reviewed code. It reads only the review. */
import type { Severity } from '../../rules/shared/core/finding.ts';
import { parseReviewerText } from '../../src/base/reviewer-text.ts';
import { count } from '../judge/checks/evidence.ts';
import { lineKey } from '../model/place.ts';
import type { BlindSpot, GuidelineReview, OpenWork, PageDependency, Place, Review, SystemRisk } from '../model/review.ts';
import { faultUnder, lacksPractice, sitesIn } from '../judge/sections/faults.ts';
import { someOf, type PlaceNamer } from './naming.ts';

const MAX_NAMED = 2;

/** What was looked for, by item and kind of risk. */
const SOUGHT: Readonly<Partial<Record<string, string>>> = {
  '2.1 no-breaker': 'a circuit breaker',
  '3.7 no-retry-budget': 'a retry budget',
  '5.3 no-health-check': 'a readiness probe',
  '8.1 hand-made-lock': 'a library behind the lock',
  '8.3 scattered-policy': 'one policy for timeouts and retries',
  '9.2 no-health-check': 'a health check',
  '9.3 no-drain': 'a shutdown handler',
  '9.5 capacity': 'enough replicas and limits',
  '10.1 no-decision-record': 'recent decision records',
};

export function isSought(item: string, risk: string): boolean {
  return SOUGHT[`${item} ${risk}`] !== undefined;
}

/** Open work as it weighs on one guideline. */
export interface Fault {
  readonly work: OpenWork;
  readonly severity: Severity;
  /** The worst first. A reviewer's title needs none. */
  readonly places: readonly Place[];
}

/** The guideline's own first. A draft is no fault. */
export function faultsOf(guideline: GuidelineReview, { openWork, systemRisks, reviewerRisks = [] }: Review): readonly Fault[] {
  const isOwn = ({ guidelines }: OpenWork): boolean => guidelines.includes(guideline.number);
  const faults = openWork.flatMap((work): Fault | [] => {
    const { kind, id, severity, at } = work;
    if (kind === 'risk') {
      const isDraft = reviewerRisks.some((risk) => risk.id === id && risk.proposed);
      const coversOwn = systemRisks.some((risk) => risk.coveredBy?.includes(id) && faultUnder(guideline, risk));
      return !isDraft && (isOwn(work) || coversOwn) ? { work, severity, places: [] } : [];
    }
    const risk = systemRisks.find((one) => one.id === id);
    // The first release stored no `systemRisks`.
    const under = risk ? faultUnder(guideline, risk) : isOwn(work) && { severity, sites: [] };
    if (!under) return [];
    const leads = under.sites.length === 0 || under.sites.some((site) => lineKey(site) === lineKey(at));
    return { work, severity: under.severity, places: [...(leads ? [at] : []), ...under.sites] };
  });
  return faults.sort((a, b) => Number(isOwn(b.work)) - Number(isOwn(a.work)));
}

/** `Reads have no limit (high, list.ts:9 and 2 more). And 1 more` */
export function faultsText(faults: readonly Fault[], number: number, review: Review, label: PlaceNamer): string {
  const texts = faults.map(({ work: { kind, id, title, guidelines }, severity, places }) => {
    const untimed = kind === 'problem' && id === 'no-timeout' ? untimedText(review) : undefined;
    const elsewhere = guidelines.includes(number) ? '' : `see guideline ${guidelines.join(', ')}`;
    const details = [
      severity !== 'low' || kind === 'risk' ? severity : '',
      label(places.filter(({ path }) => path !== '.')),
      elsewhere,
    ].filter(Boolean);
    return untimed ?? plainTitle(title) + (details.length > 0 ? ` (${details.join(', ')})` : '');
  });
  return firstFew(texts, '. ', 'And');
}

function firstFew(texts: readonly string[], separator: string, and: string): string {
  return [...texts.slice(0, MAX_NAMED), ...(texts.length > MAX_NAMED ? [`${and} ${texts.length - MAX_NAMED} more`] : [])].join(separator);
}

/** A reviewer's title loses its markup and its citations. */
export function plainTitle(title: string): string {
  const lines = parseReviewerText(title).flatMap((block) => block.lines);
  const words = lines.map((spans) => spans.flatMap(({ kind, value }) => (kind === 'citation' ? [] : value)).join('')).join(' ');
  return words.replace(/[ .]$/, '');
}

/** `No timeout on Redis (13 entry points wait for it) and some calls to Bull`. Undefined if no dependency can be named. */
function untimedText({ systemRisks, pageDependencies }: Review): string | undefined {
  const peers = systemRisks.find(({ id }) => id === 'no-timeout')?.peers ?? [];
  const untimed = peers.flatMap((peer) => pageDependencies.filter(({ name, lacksTimeout }) => name === peer && lacksTimeout));
  if (untimed.length === 0) return undefined;
  const waiting = ({ users = [] }: PageDependency): number => users.flatMap(({ entryPoints = [] }) => entryPoints).length;
  const isWhole = ({ timeout }: PageDependency): boolean => timeout === 'no timeout';
  const counted = untimed.filter((one) => isWhole(one) && waiting(one) > 0 && one.awaitedByText === undefined);
  const names = untimed.map((one) => {
    if (!isWhole(one)) return `some calls to ${one.name}`;
    if (!counted.includes(one)) return one.name;
    const total = waiting(one);
    return `${one.name} (${one === counted[0] ? `${count(total, 'entry point')} ${total === 1 ? 'waits' : 'wait'} for it` : total})`;
  });
  return `No timeout on ${someOf(names)}`;
}

/** The safeguards that were looked for and not seen, each with the dependencies, services or places that lack it. */
export function notSeenIn({ items }: GuidelineReview, review: Review, label: PlaceNamer): readonly string[] {
  return items.flatMap(({ id, evidence }) =>
    review.systemRisks.flatMap((risk) => {
      const sought = SOUGHT[`${id} ${risk.id}`];
      const sites = sought === undefined ? [] : sitesIn(evidence, risk).filter((site) => lacksPractice(site, risk));
      if (sought === undefined || sites.length === 0) return [];
      if (risk.id === 'hand-made-lock') return `${sought} at ${label(sites)}`;
      const services = sites.flatMap((site) => site.services ?? []);
      return sought + whereLacking(risk, services, review);
    }),
  );
}

function whereLacking({ id, peers = [] }: SystemRisk, lacking: readonly string[], { services }: Review): string {
  if (peers.length > 0 && (id === 'no-breaker' || id === 'no-retry-budget')) return ` for ${someOf(peers, MAX_NAMED)}`;
  const hasSeveral = services.filter(({ analysed, kind }) => analysed && kind !== 'unassigned').length > 1;
  return hasSeveral && lacking.length > 0 && id !== 'no-decision-record' ? ` in ${someOf(lacking, MAX_NAMED)}` : '';
}

/** `3 functions write in separate steps (pay.ts:37)`, for each question with open places. */
export function hotspotsText(number: number, { pageQuestions }: Review, label: PlaceNamer): string {
  const texts = pageQuestions.flatMap(({ guideline, places, summary }) => {
    const open = places.filter(({ state }) => state === 'open');
    const [first] = open;
    return guideline === number && first ? `${summary ?? count(open.length, 'hotspot')} (${label([first.at])})` : [];
  });
  return firstFew(texts, '; ', 'and');
}

/** What keeps a row without open work from being clean: accepted faults, rules that are off, and dependencies that were not followed. */
export function reservations({ number, items }: GuidelineReview, review: Review, label: PlaceNamer): readonly string[] {
  const accepted = items.flatMap(({ evidence }) => evidence.filter(({ verdict }) => verdict === 'accepted'));
  const off = items.flatMap(({ because }) => /^Not checked: (.+) did not run\./.exec(because)?.[1]?.split(' and ') ?? []);
  const hiding = review.blindSpots.filter(({ blocks }) => items.some(({ id }) => blocks.includes(id)));
  const hidden = hiding.flatMap((spot) => spot.package ?? untracedPeer(spot, review) ?? []);
  const unknown = review.pageDependencies.filter(
    ({ timeout, isPackage }) => number === 1 && !isPackage && /timeout unknown|unless its URL/.test(timeout),
  );
  return [
    accepted.length > 0 && `Accepted or dismissed: ${label(accepted.filter(({ path }) => path !== '.')) || count(accepted.length, 'gap')}`,
    off.length > 0 && `Not checked: ${someOf(off, MAX_NAMED)} did not run`,
    hidden.length > 0 && `Not followed: ${someOf(hidden, MAX_NAMED)}`,
    unknown.length > 0 && `Timeout not known: ${someOf(unknown.map(({ name }) => name))}`,
  ].filter((text) => text !== false);
}

/** `PostgreSQL`, for a client whose calls were not found, unless other calls to that peer were. */
function untracedPeer({ kind, path, line }: BlindSpot, { serviceDependencies }: Review): string | undefined {
  if (kind !== 'untraced client') return undefined;
  const peer = serviceDependencies.find(({ at }) => at.some((place) => place.path === path && place.line === line))?.peer;
  return serviceDependencies.some((one) => one.peer === peer && one.calls > 0) ? undefined : peer;
}
