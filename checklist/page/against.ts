/** What speaks against a guideline, in the names of the reviewed code. It reads only the review. */
import type { Severity } from '../../rules/shared/core/finding.ts';
import { parseReviewerText } from '../../src/base/reviewer-text.ts';
import { count } from '../judge/checks/evidence.ts';
import { lineKey } from '../model/place.ts';
import type { GuidelineReview, OpenWork, PageDependency, Place, Review } from '../model/review.ts';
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

/** Every service needs these. Whether it needs a breaker or a decision record is for the team to say. */
const ESSENTIAL: readonly string[] = ['no-health-check', 'no-drain', 'capacity'];

/** Whether the missing practice gives its guideline "Has gaps". */
export function isGap(item: string, risk: string): boolean {
  return ESSENTIAL.includes(risk) && SOUGHT[`${item} ${risk}`] !== undefined;
}

/** A statement in full, and in the few words that the first screen has room for. */
export interface Said {
  readonly text: string;
  readonly brief: string;
}

/** Open work as it weighs on one guideline. */
export interface Fault {
  readonly work: OpenWork;
  readonly severity: Severity;
  /** In the order of the page. A reviewer's title needs none. */
  readonly places: readonly Place[];
}

/** The guideline's own first. A draft is no fault. */
export function faultsOf(
  guideline: GuidelineReview,
  { openWork, systemRisks, pageProblems, reviewerRisks = [] }: Review,
): readonly Fault[] {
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
    const own = new Set(under.sites.map(lineKey));
    const listed = pageProblems.find((one) => one.id === id)?.places.map((place) => place.at) ?? [];
    const places = own.size === 0 ? [at] : [...[...listed, at].filter((place) => own.has(lineKey(place))), ...under.sites];
    return { work, severity: under.severity, places };
  });
  return faults.sort((a, b) => Number(isOwn(b.work)) - Number(isOwn(a.work)));
}

/** The first fault, or a problem of the same severity that has more places. */
export function worstOf([first, ...others]: readonly Fault[]): Fault | undefined {
  if (first?.work.kind !== 'problem') return first;
  const size = ({ places }: Fault): number => new Set(places.map(lineKey)).size;
  return others.reduce((worst, one) => (one.severity === first.severity && size(one) > size(worst) ? one : worst), first);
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

export function firstFew(texts: readonly string[], separator: string, and: string): string {
  return [...texts.slice(0, MAX_NAMED), ...(texts.length > MAX_NAMED ? [`${and} ${texts.length - MAX_NAMED} more`] : [])].join(separator);
}

/** A reviewer's title loses its markup and its citations. */
export function plainTitle(title: string): string {
  const lines = parseReviewerText(title).flatMap((block) => block.lines);
  const words = lines.map((spans) => spans.flatMap(({ kind, value }) => (kind === 'citation' ? [] : value)).join('')).join(' ');
  return words.replace(/[ .]$/, '');
}

const isWhole = ({ timeout }: PageDependency): boolean => timeout === 'no timeout';

/** The dependencies that the problem of missing timeouts names. */
function untimedIn({ systemRisks, pageDependencies }: Review): readonly PageDependency[] {
  const peers = systemRisks.find(({ id }) => id === 'no-timeout')?.peers ?? [];
  return peers.flatMap((peer) => pageDependencies.filter(({ name, lacksTimeout }) => name === peer && lacksTimeout));
}

/** The fault's title, or its share where that is known: `No timeout on 1 of 7 dependencies`. */
export function briefFault({ work: { kind, id, title } }: Fault, review: Review): string {
  const untimed = kind === 'problem' && id === 'no-timeout' ? untimedIn(review) : [];
  if (untimed.length === 0) return plainTitle(title);
  const { length } = review.pageDependencies.filter(({ isPackage }) => !isPackage);
  const share = length === 1 ? 'the only dependency' : `${untimed.length} of ${length} dependencies`;
  return `No timeout on ${untimed.some(isWhole) ? '' : 'some calls to '}${share}`;
}

/** `No timeout on Redis (13 entry points wait for it) and some calls to Bull`. Undefined if no dependency can be named. */
function untimedText(review: Review): string | undefined {
  const untimed = untimedIn(review);
  if (untimed.length === 0) return undefined;
  const waiting = ({ users = [] }: PageDependency): number => users.flatMap(({ entryPoints = [] }) => entryPoints).length;
  const counted = untimed.filter((one) => isWhole(one) && waiting(one) > 0 && one.awaitedByText === undefined);
  const names = untimed.map((one) => {
    if (!isWhole(one)) return `some calls to ${one.name}`;
    if (!counted.includes(one)) return one.name;
    const total = waiting(one);
    return `${one.name} (${one === counted[0] ? `${count(total, 'entry point')} ${total === 1 ? 'waits' : 'wait'} for it` : total})`;
  });
  return `No timeout on ${someOf(names)}`;
}

/** The practices that were looked for and not seen, each with the dependencies, services or places that lack it. Gaps come first. */
export function notSeenIn({ items }: GuidelineReview, review: Review, label: PlaceNamer): readonly Said[] {
  const { length: all } = review.services.filter(({ analysed, kind }) => analysed && kind !== 'unassigned');
  const missing = items.flatMap(({ id, evidence }) =>
    review.systemRisks.flatMap((risk) => {
      const sought = SOUGHT[`${id} ${risk.id}`];
      const sites = sought === undefined ? [] : sitesIn(evidence, risk).filter((site) => lacksPractice(site, risk));
      if (sought === undefined || sites.length === 0) return [];
      const lacking = [...new Set(sites.flatMap((site) => site.services ?? []))];
      const said = (where: string, share = ''): Said & { isGap: boolean } => ({
        text: sought + where,
        brief: sought + share,
        isGap: isGap(id, risk.id),
      });
      if (risk.id === 'hand-made-lock') return said(` at ${label(sites)}`);
      const isOfPeers = risk.id === 'no-breaker' || risk.id === 'no-retry-budget';
      if (isOfPeers && risk.peers) return said(` for ${someOf(risk.peers, MAX_NAMED)}`);
      const isOfServices = all > 1 && lacking.length > 0 && risk.id !== 'no-decision-record';
      return isOfServices ? said(` in ${someOf(lacking, MAX_NAMED)}`, ` in ${lacking.length} of ${all} services`) : said('');
    }),
  );
  return missing.toSorted((a, b) => Number(b.isGap) - Number(a.isGap));
}

/** `3 functions write in separate steps (pay.ts:37)`, for each question with open places. */
export function hotspotsIn(number: number, { pageQuestions }: Review, label: PlaceNamer): readonly string[] {
  return pageQuestions.flatMap(({ guideline, places, summary }) => {
    const open = places.filter(({ state }) => state === 'open');
    return guideline === number && open[0] ? `${summary ?? count(open.length, 'hotspot')} (${label([open[0].at])})` : [];
  });
}

/** What keeps a row without open work from being clean: accepted faults, rules that are off, and timeouts that are not known. */
export function reservations({ number, items }: GuidelineReview, review: Review, label: PlaceNamer): readonly string[] {
  const accepted = items.flatMap(({ evidence }) => evidence.filter(({ verdict }) => verdict === 'accepted'));
  const off = items.flatMap(({ because }) => /^Not checked: (.+) did not run\./.exec(because)?.[1]?.split(' and ') ?? []);
  const unknown = review.pageDependencies.filter(
    ({ timeout, isPackage }) => number === 1 && !isPackage && /timeout unknown|unless its URL/.test(timeout),
  );
  return [
    accepted.length > 0 && `Accepted or dismissed: ${label(accepted.filter(({ path }) => path !== '.')) || count(accepted.length, 'gap')}`,
    off.length > 0 && `Did not run: ${someOf(off, MAX_NAMED)}`,
    unknown.length > 0 && `Timeout not known: ${someOf(unknown.map(({ name }) => name))}`,
  ].filter((text) => text !== false);
}
