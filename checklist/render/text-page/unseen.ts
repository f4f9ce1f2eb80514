/** What the analysis did not see. */
import type { BlindSpot, Review, ServiceDependency } from '../../model/review.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { MANY_UNRESOLVED_IMPORTS } from '../../model/unresolved-imports.ts';
import { stepFor } from '../../model/blind-spot-step.ts';
import { filesOf, incompleteClause, REPORT_THE_FAULT } from '../../../src/report/incomplete.ts';
import { count } from '../../../src/report/markdown-text.ts';
import { type Markup } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { spaced } from '../prose.ts';
import { withCodeSpans } from '../../../src/report/code-spans.ts';

const MAX_NAMED = 4;
const MAX_LISTED = 8;
const VISIBLE_GAPS = 2;
export const COMPLETE_IT = 'Mend what the warnings name, or list it in the `ignore` setting.';
const READ_IT = 'Read that code yourself: the verdicts may lack what it does';
const LIMITS = 'Static analysis misses most lock, clock and idempotency bugs, and all calls through libraries that it does not know.';

/** A gap in the project's own code reaches the top of the page at this size. */
const MANY_FILES = 10;
/** By kind of gap. Each completes "calls through 12 files …". */
const UNFOLLOWED_FILES: ReadonlyMap<string, string> = new Map([
  ['unreached code', 'that no known route or job loads'],
  ['routes not found', 'whose routes were not recognised'],
  [MANY_UNRESOLVED_IMPORTS, 'whose imports were not found'],
]);

/** A database that no entry point waits for reaches the top of the page at this many calls. */
const MANY_CALLS = 10;

/** The gaps of the services in which most routes have no known handler. The largest first. */
function lostRoutes({ blindSpots }: Review): readonly BlindSpot[] {
  return blindSpots
    .filter(({ routes }) => routes !== undefined && routes.unfollowed > routes.followed)
    .toSorted((a, b) => (b.routes?.unfollowed ?? 0) - (a.routes?.unfollowed ?? 0));
}

/** The databases that take most calls of a service, though none of its entry points was seen to wait for them. The busiest first. */
function lostStores(review: Review): readonly ServiceDependency[] {
  const { serviceDependencies, services, nothingFound } = review;
  const explained = lostRoutes(review).map(({ routes }) => routes?.service);
  const served = services.filter(({ name, kind }) => kind === 'server' && !explained.includes(name)).map(({ name }) => name);
  const callsOf = (service: string): number => serviceDependencies.reduce((sum, one) => sum + (one.service === service ? one.calls : 0), 0);
  return serviceDependencies
    .filter(
      ({ service, peerKind, failsWith }) =>
        nothingFound === undefined && served.includes(service) && peerKind === 'database' && failsWith.length === 0,
    )
    .filter(({ service, calls }) => calls >= MANY_CALLS && calls * 2 > callsOf(service))
    .toSorted((a, b) => b.calls - a.calls);
}

function isAt({ at }: ServiceDependency, spot: BlindSpot): boolean {
  return at.some(({ path, line }) => path === spot.path && line === spot.line);
}

/** The code, stores, queues, payment providers and client packages whose calls were not followed, by their names in markup. The largest first. */
function mainGaps(review: Review, { text, code }: Markup): readonly (readonly [string, readonly [BlindSpot, ...BlindSpot[]]])[] {
  const { blindSpots, serviceDependencies, pageDependencies } = review;
  const lost = lostRoutes(review);
  const packages = pageDependencies.filter(({ isPackage }) => isPackage);
  const nameOf = (spot: BlindSpot): string => {
    const { files = 1 } = spot;
    const which = UNFOLLOWED_FILES.get(spot.kind);
    if (which !== undefined && files >= MANY_FILES) return `${count(files, 'file')} ${which}`;
    if (spot.package !== undefined) return packages.some(({ name }) => name === spot.package) ? code(spot.package) : '';
    const dependency = serviceDependencies.find(
      (one) =>
        spot.kind === 'untraced client' &&
        (one.payments === true || ['database', 'cache', 'broker'].includes(one.peerKind)) &&
        isAt(one, spot),
    );
    // Services can share a client, and one of them may only import it.
    const sharers = serviceDependencies.filter((other) => isAt(other, spot));
    const isFollowed = sharers.some(({ calls }) => calls === 0) && sharers.some(({ calls }) => calls > 0);
    const hasRow = pageDependencies.some(({ name }) => name === dependency?.peer);
    return dependency && hasRow && !isFollowed ? text(`a client of ${dependency.peer}`) : '';
  };
  const largestFirst = blindSpots.filter((spot) => !lost.includes(spot)).toSorted((a, b) => (b.files ?? 1) - (a.files ?? 1));
  return [...groupBy(largestFirst, nameOf)].filter(([name]) => name !== '');
}

/** For the very top of every format. Empty if each file was checked in full. */
export function incompleteLine({ looked: { notCheckedInFull: paths = [] } }: Review, markup: Markup): string {
  if (paths.length === 0) return '';
  const files = filesOf({ paths }).map(markup.code);
  const rest = files.length > 0 ? `: ${firstOf(files, MAX_LISTED)}. ${withCodeSpans(COMPLETE_IT, markup)}` : `. ${REPORT_THE_FAULT}`;
  return `${markup.strong('Incomplete:')} ${incompleteClause({ paths })}${rest}`;
}

/** For the top of the page: the gaps, and a step for the largest. Empty if there is nothing. */
export function notFollowedLine(review: Review, markup: Markup): string {
  const gaps = notFollowed(
    review,
    markup,
    (spots) =>
      ` (${firstOf(
        spots.map((spot) => where(spot, markup)),
        MAX_NAMED,
      )})`,
  );
  return gaps ? `${markup.strong('Not followed:')} ${gaps.words}. ${withCodeSpans(gaps.step, markup)}.` : '';
}

/** `placed` gives what follows the name of a gap. The step is as `stepFor` gives it. */
export function notFollowed(
  review: Review,
  markup: Markup,
  placed: (spots: readonly BlindSpot[]) => string = () => '',
): { readonly words: string; readonly step: string } | undefined {
  const lost = lostRoutes(review);
  const routes = lost.reduce((sum, spot) => sum + (spot.routes?.unfollowed ?? 0), 0);
  const stores = lostStores(review);
  const ways = stores.map(({ service, peer, calls }) => markup.text(`${service} to its ${calls} calls of ${peer}`));
  const others = mainGaps(review, markup);
  const names = others.map(([name, [spot]]) => name + placed([spot]));
  const largest = others[0]?.[1][0];
  const named = [
    { size: routes, words: `${count(routes, 'route')} with no known handler${placed(lost)}` },
    { size: stores[0]?.calls ?? 0, words: `the way from the routes of ${firstOf(ways, MAX_NAMED, ', and of ')}` },
    { size: largest ? (largest.files ?? 1) : 0, words: `calls through ${firstOf(names, MAX_NAMED)}`, step: largest && stepFor(largest) },
  ]
    .filter(({ size }) => size > 0)
    .toSorted((a, b) => b.size - a.size);
  if (named[0] === undefined) return undefined;
  return { words: named.map(({ words }) => words).join('; '), step: named[0].step ?? READ_IT };
}

export function unseenBlocks(review: Review, markup: Markup): readonly string[] {
  const { text, code, place, paragraph, list, fold } = markup;
  const { unseenWork = [], services, nothingFound } = review;
  const blindSpots = review.blindSpots.filter(({ reason }) => reason !== nothingFound);
  const atTop = new Set(
    mainGaps(review, markup)
      .slice(0, MAX_NAMED)
      .flatMap(([, spots]) => spots),
  );
  const lost = lostRoutes(review);
  // The fold has only the details of what is named elsewhere.
  const isNamed = (spot: BlindSpot): boolean => spot.package !== undefined || atTop.has(spot) || lost.includes(spot);
  const packages = [...new Set(blindSpots.flatMap((spot) => spot.package ?? []))].filter(
    (name) => ![...atTop].some((spot) => spot.package === name),
  );
  const foreign = services.filter(({ analysed }) => !analysed).map(({ name, language }) => `${name} (${language})`);
  const variants = [...new Set(services.flatMap(({ variant }) => variant?.others ?? []))];
  const isFirst = ({ kind }: BlindSpot): boolean => kind === MANY_UNRESOLVED_IMPORTS;
  const describe = (spot: BlindSpot): string =>
    spaced(
      spot.path !== '.' && where(spot, markup),
      spot.kind === 'source file' && 'was not fully read:',
      withCodeSpans(spot.reason, markup),
    );
  const gaps = [
    ...blindSpots.filter(isFirst).map(describe),
    ...unseenWork.map(({ at, what }) => spaced(place(at), text(what))),
    ...blindSpots
      .filter((spot) => !isFirst(spot))
      .toSorted((a, b) => Number(isNamed(a)) - Number(isNamed(b)) || b.blocks.length - a.blocks.length)
      .map(describe),
  ];
  const items = gaps.map((content) => ({ content }));
  const visible = Math.min(VISIBLE_GAPS, gaps.length - blindSpots.filter(isNamed).length);
  return [
    paragraph(
      spaced(
        LIMITS,
        nothingFound !== undefined && 'No route or job was followed to a remote call.',
        packages.length > 0 &&
          `Calls through ${count(packages.length, atTop.size > 0 ? 'more package' : 'package')} may be missed: ${firstOf(packages.map(code), MAX_LISTED)}.`,
        foreign.length > 0 && text(`Services that were not read: ${firstOf(foreign, MAX_NAMED)}.`),
        variants.length > 0 && text(`Deployment files that were not judged: ${firstOf(variants, MAX_NAMED)}.`),
      ),
    ),
    list(items.slice(0, visible)),
    items.length > visible ? fold(count(items.length - visible, visible > 0 ? 'more gap' : 'gap'), list(items.slice(visible))) : '',
  ];
}

function where({ path, line }: BlindSpot, { code, place }: Markup): string {
  return line === undefined ? code(path) : place({ path, line });
}
