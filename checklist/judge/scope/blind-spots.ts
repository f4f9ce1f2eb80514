/** What could not be read, and the verdicts that it blocks. */
import { overlaps } from '../../../rules/shared/core/overlaps.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import { MANY_UNRESOLVED_IMPORTS } from '../../model/unresolved-imports.ts';
import type { Analysis } from '../../../src/engine/result.ts';
import type { Location } from '../../../src/link/index.ts';
import type { ServiceModel, SystemModel, UnreachedFile } from '../../../src/system/index.ts';
import { guidelines } from '../../guidelines/index.ts';
import type { CheckName, Item } from '../../guidelines/item.ts';
import type { BlindSpot, ItemReview } from '../../model/review.ts';
import type { Gap } from './gap.ts';
import { unknownPackages } from './package-gaps.ts';
import { liesIn } from './scope.ts';
import { uncoveredVersions } from './version-gaps.ts';

const SOURCE = /\.[cm]?[jt]sx?$/;

const LABELS: Readonly<Record<SystemModel['blindSpots'][number]['kind'], string>> = {
  unsupported: 'unsupported format',
  dynamic: 'dynamic template',
  broken: 'broken file',
  external: 'defined elsewhere',
  unmatched: 'code not found',
  unjoined: 'untraced messages',
};

/** Blind spots in the deployment, then in the code. With `only`, those of other services are left out, unless they make it incomplete. */
export function findGaps(
  { files, warnings, imports, sites, notCheckedInFull = [] }: Analysis,
  system: SystemModel,
  only: ServiceModel | undefined,
): readonly Gap[] {
  const read = new Set(files.map(({ path }) => path));
  const onServer = new Set(files.filter(({ context }) => context === 'server').map(({ path }) => path));
  const inScope = warnings.filter(({ path, about }) => about === undefined && (!read.has(path) || onServer.has(path)));
  const unread = inScope.filter(({ path, internal }) => SOURCE.test(path) && !internal);
  const inCode = [
    ...inScope.filter(({ internal }) => internal).map(internalFault),
    ...unread.map(({ path, line, message }): Gap => ({
      path,
      ...(line !== undefined && { line }),
      kind: 'source file',
      reason: message,
      hides: ['source'],
    })),
    ...system.abandoned.map((path): Gap => ({
      path,
      kind: 'source file',
      reason: 'Its calls are too complex to trace.',
      hides: ['source'],
    })),
    ...untracedClients(system),
    ...untracedLocks(sites.filter(({ path }) => onServer.has(path))),
    ...widelyUnresolved(system.unknownImports.filter(({ location: { path } }) => onServer.has(path) && only?.files.has(path) !== false)),
    ...unresolvedImports(
      imports.examples.filter(({ path }) => onServer.has(path)),
      system,
    ),
    ...unknownPackages(system, only),
    ...uncoveredVersions(system, sites, only),
    ...unreachedCode(system, only),
    ...(only === undefined ? system.services : [only]).flatMap(missingRoutes),
  ];
  const isElsewhere = ({ path }: Gap): boolean =>
    only !== undefined &&
    !only.files.has(path) &&
    !notCheckedInFull.includes(path) &&
    system.services.some(({ directory }) => directory !== only.directory && path.startsWith(`${directory}/`));
  return [
    ...system.blindSpots.map(({ at, kind, reason, affects }): Gap => ({
      path: at.path,
      line: at.line,
      kind: LABELS[kind],
      reason,
      hides: affects,
    })),
    ...inCode.filter((gap) => !isElsewhere(gap)),
  ];
}

function internalFault({ path, message }: Analysis['warnings'][number]): Gap {
  return { path, kind: 'internal fault', reason: message, hides: [path === '.' ? 'everything' : 'source'] };
}

/** A review of no code has no pass and no n/a. */
export function nothingJudged(reason: string): Gap {
  return { path: '.', kind: 'nothing judged', reason: `No file was judged: ${reason}`, hides: ['everything'] };
}

const MANY_FILES = 3;
const MAX_NAMED_IMPORTS = 4;

/** One gap for all imports that were not found, if many files have one. The most frequent are named. */
function widelyUnresolved(imports: SystemModel['unknownImports']): readonly Gap[] {
  const missing = imports.filter(({ kind }) => kind === 'missing');
  const files = new Set(missing.map(({ location }) => location.path)).size;
  const groups = [...groupBy(missing, ({ name }) => name)].sort(([, a], [, b]) => b.length - a.length);
  const first = groups[0]?.[1][0].location;
  if (first === undefined || files < MANY_FILES) return [];
  const names = groups.slice(0, MAX_NAMED_IMPORTS).map(([name]) => `\`${name}\``);
  const others = groups.length > names.length ? [`${groups.length - names.length} more`] : [];
  const list = new Intl.ListFormat('en-GB').format([...names, ...others]);
  const reason = `${files} files import code that was not found, so calls through it are missed: ${list}.`;
  return [{ path: first.path, line: first.start.line, kind: MANY_UNRESOLVED_IMPORTS, reason, files, hides: ['calls'] }];
}

/** The analysis keeps only a few examples, so the first of each service is added. */
function unresolvedImports(examples: Analysis['imports']['examples'], system: SystemModel): readonly Gap[] {
  const ofServices = system.services
    .flatMap((service) => missingImport(service, system) ?? [])
    .map(({ location, name }) => ({ path: location.path, specifier: name }));
  return [...new Map([...examples, ...ofServices].map((one) => [`${one.path} ${one.specifier}`, one])).values()].map(
    ({ path, specifier }) => ({
      path,
      kind: 'unresolved import',
      reason: `Its import of ${specifier} could not be resolved, so calls through it are missed.`,
      hides: ['calls'],
    }),
  );
}

/** The first module that a service loads and that was not found. */
export function missingImport({ files }: ServiceModel, { unknownImports }: SystemModel): SystemModel['unknownImports'][number] | undefined {
  return unknownImports.find(({ kind, location }) => kind === 'missing' && files.has(location.path));
}

/** Rules judge unreached code like any other. These checks need to know which service runs it. */
const NEEDS_SERVICE: Readonly<Record<UnreachedFile['holds'][number], readonly CheckName[]>> = {
  server: ['healthEndpoints', 'probes', 'gracefulShutdown', 'deregistration', 'capacity'],
  consumer: ['healthEndpoints', 'probes', 'gracefulShutdown', 'capacity', 'consumers'],
  'entry point': ['timeLimits', 'blastRadius'],
  'health route': [],
  'signal handler': ['gracefulShutdown'],
  'remote call': ['timeLimits', 'nestedTimeouts', 'chains', 'blastRadius', 'resiliencePolicy'],
};

/** One for each package, at the file that holds the most. */
function unreachedCode({ unreached, services }: SystemModel, only: ServiceModel | undefined): readonly Gap[] {
  const files = unreached
    .filter(({ path }) => only === undefined || liesIn(path, only, services))
    .sort((a, b) => b.holds.length - a.holds.length);
  return [...new Set(files.map(({ directory }) => directory))].map((directory) => {
    const own = files.filter((file) => file.directory === directory);
    const holds = [...new Set(own.flatMap((file) => file.holds))];
    const subject = own.length === 1 ? 'this file' : `this file and ${own.length - 1} more in its package`;
    const contents = new Intl.ListFormat('en-GB').format(holds.map((kind) => `${kind}s`));
    const reason = `There are ${contents} in ${subject}, but it is not known which service runs them. The rules still judge the code.`;
    const checks = holds.flatMap((kind) => NEEDS_SERVICE[kind]);
    const remedy = 'List the entry file that runs this code in the `services` setting.';
    return { path: own[0]?.path ?? directory, kind: 'unreached code', reason, files: own.length, remedy, hides: [], checks };
  });
}

/** Routes without a known handler; or else a server without any, since a service creates one in order to answer requests. */
function missingRoutes({ name, kind, files: loaded, servers: [server], entries, unfollowedRoutes }: ServiceModel): readonly Gap[] {
  const gapAt = ({ path, start }: Location, reason: string, files: number): Gap => ({
    path,
    line: start.line,
    kind: 'routes not found',
    reason,
    files,
    hides: [],
    checks: NEEDS_SERVICE['entry point'],
  });
  const routes = entries.filter(({ by, isMiddleware }) => by === 'request' && !isMiddleware);
  const [first, ...others] = unfollowedRoutes;
  if (first !== undefined) {
    const subject = others.length === 0 ? '1 route has' : `${others.length + 1} routes have`;
    const gap = gapAt(first, `In ${name}, ${subject} no known handler.`, new Set(unfollowedRoutes.map(({ path }) => path)).size);
    // A route whose middleware is known is an entry point even without its handler.
    const followed = routes.filter(({ location }) => !unfollowedRoutes.some((route) => overlaps(route, location))).length;
    return [{ ...gap, routes: { service: name, unfollowed: unfollowedRoutes.length, followed } }];
  }
  if (server === undefined || routes.length > 0 || kind === 'unassigned') return [];
  return [gapAt(server.location, `${name} creates a server with ${server.framework}, but none of its routes was found.`, loaded.size)];
}

/** A service makes a client in order to use it, so its calls exist somewhere. */
function untracedClients({ dependencies, unknownImports }: SystemModel): readonly Gap[] {
  const besideRequests = dependencies.flatMap((one) => (one.untracedClient ? [{ ...one, at: one.untracedClient, calls: [] }] : []));
  const gaps = [...dependencies, ...besideRequests]
    // An unknown package has a blind spot of its own.
    .filter(({ calls: [client] }) => !unknownImports.some(({ name }) => name === client?.library.id))
    .filter(
      ({ service, kind, calls, publishes, consumers }) =>
        service.kind !== 'unassigned' &&
        kind !== 'stream' &&
        publishes.length + consumers.length === 0 &&
        calls.every(({ role }) => role === 'client'),
    )
    .map(({ peer, at }): Gap => ({
      ...at,
      kind: 'untraced client',
      reason: `The calls on this client of ${peer.name} were not found.`,
      hides: ['calls'],
    }));
  // Several services can share one client.
  return gaps.filter((gap, index) => gaps.findIndex(({ path, line }) => path === gap.path && line === gap.line) === index);
}

/** A lock that is released is also taken, although the inventory is empty. */
function untracedLocks(sites: Analysis['sites']): readonly Gap[] {
  const [release] = sites.flatMap(({ releases }) => releases);
  if (release === undefined || sites.some(({ locks, twoStepLocks }) => locks.length + twoStepLocks.length > 0)) return [];
  const { path, start } = release.location;
  return [
    {
      path,
      line: start.line,
      kind: 'untraced lock',
      reason: 'A lock is released here, but the code that takes it was not found.',
      hides: ['locks'],
    },
  ];
}

/** The blind spots that could hide evidence against an item. */
export function gapsAffecting({ id, needs = [], check, subject }: Item, gaps: readonly Gap[]): readonly Gap[] {
  const readsSource = check !== 'decisionRecords' && check !== 'capacity';
  const needed = [
    'everything',
    ...needs,
    ...(readsSource ? ['source'] : []),
    ...(subject === 'lock' || check === 'callsUnderLocks' ? ['locks'] : []),
  ];
  const affecting = gaps.filter(
    ({ hides, checks = [], items = [] }) =>
      items.includes(id) || hides.some((topic) => needed.includes(topic)) || checks.some((name) => name === check),
  );
  // A package of several kinds counts once.
  return affecting.filter((gap) => gap.name === undefined || affecting.find(({ name }) => name === gap.name) === gap);
}

/** The blind spots of the report. */
export function blindSpots(gaps: readonly Gap[], judged: readonly ItemReview[]): readonly BlindSpot[] {
  // An item with no unknown evidence is partial only because of a blind spot.
  const ids = judged.filter(({ verdict, sites }) => verdict === 'partial' && sites.unknown === 0).map(({ id }) => id);
  const blocked = guidelines.flatMap(({ items }) => items).filter(({ id }) => ids.includes(id));
  return gaps.map((gap) => {
    const { path, line, kind, name, remedy, routes, files = 1 } = gap;
    const reason = name === undefined || remedy === undefined ? gap.reason : `${gap.reason} To describe it, run: fallacies explain ${name}`;
    return {
      path,
      ...(line !== undefined && { line }),
      kind,
      reason,
      ...(name !== undefined && { package: name }),
      ...(files > 1 && { files }),
      ...(routes && { routes }),
      guidelines: guidelines.flatMap(({ number, items }) => (items.some((item) => gapsAffecting(item, [gap]).length > 0) ? number : [])),
      blocks: blocked.filter((item) => gapsAffecting(item, [gap]).length > 0).map(({ id }) => id),
    };
  });
}
