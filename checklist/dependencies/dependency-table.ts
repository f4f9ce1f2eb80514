import { groupBy } from '../../src/base/group-by.ts';
import type {
  DeadlineSite,
  FileSites,
  LibraryRef,
  PlainEffect,
  RemoteLatency,
  RepeatedEffect,
  RetryConstruct,
} from '../../src/link/program-facts.ts';
import { compareText, placeOf, siteKey } from '../model/place.ts';
import type { Dependency } from '../model/review.ts';
import { callsOfSites, unplacedCalls, type CallsOfSite, type Unplaced } from './calls-of-site.ts';
import { latencyOf } from './latency.ts';
import { retriesFor } from './retries-of-dependency.ts';
import { timeoutsOf } from './timeouts-of-dependency.ts';

/** One row for each client that is made, and one for the ad-hoc calls of each function, and one for the calls of a library whose client is not seen. Sorted by library, name and place. */
export function dependencyTable(sites: readonly FileSites[]): readonly Dependency[] {
  const ownSites = sites.flatMap((file) => file.deadlines).filter((one) => !handsOn(one));
  const constructs = sites.flatMap((file) => file.retries);
  const rows = [...groupBy(ownSites, rowKey).values()];
  const callsOf = callsOfSites(sites);
  return [
    ...rows.map((group) => rowOf(group, { constructs, callsOf }, rows)),
    ...unplacedCalls(sites).map((one) => unplacedRow(one, constructs)),
  ].sort(compareRows);
}

function unplacedRow({ library, calls }: Unplaced, constructs: readonly RetryConstruct[]): Dependency {
  const places = new Set(calls.map(({ location }) => siteKey(location)));
  const repeated = constructs.flatMap((construct) =>
    construct.runs.filter(({ location }) => places.has(siteKey(location))).map((effect) => ({ construct, effect })),
  );
  return {
    name: '(client not seen)',
    library: libraryOf(library),
    subject: 'call',
    kind: calls.every(({ delivers }) => delivers) ? 'async' : 'sync',
    at: calls.map(({ location }) => placeOf(location)),
    calls: calls.length,
    timeouts: [{ state: 'unknown', text: 'unknown: depends on their client', sites: calls.length }],
    retries: retriesFor(
      [],
      repeated.map(({ construct }) => construct),
    ),
    idempotency: idempotencyOf(
      calls,
      repeated.map(({ effect }) => effect),
    ),
  };
}

function libraryOf({ id, title, version }: LibraryRef): Dependency['library'] {
  return { id, title, ...(version !== undefined && { version }) };
}

/** An own function between the caller that sets the deadline and the call that gets it: both of those have a row. */
function handsOn({ subject, deadline }: DeadlineSite): boolean {
  return subject === 'wrapper' && deadline.kind === 'unknown' && deadline.elsewhere === true;
}

function rowKey({ subject, library, callee, kind, location }: DeadlineSite): string {
  return [library.id, library.version, subject, kind, callee, subject === 'client' ? siteKey(location) : ''].join('\n');
}

type Group = readonly [DeadlineSite, ...DeadlineSite[]];

interface Around {
  readonly constructs: readonly RetryConstruct[];
  readonly callsOf: CallsOfSite;
}

function rowOf(group: Group, { constructs, callsOf }: Around, rows: readonly Group[]): Dependency {
  const [{ callee, library, subject, kind }] = group;
  const uses = subject === 'client' ? group.flatMap(callsOf) : [];
  const repeated = runsOf(group, uses, constructs, rows);
  const latency = latencyOf(group.flatMap((site) => callsOf(site).map((call) => unlessLeftOpen(call, site))));
  return {
    name: callee,
    library: libraryOf(library),
    subject,
    kind: kind === 'sync' && uses.length > 0 && uses.every(({ delivers }) => delivers) ? 'async' : kind,
    at: group.map(({ location }) => placeOf(location)),
    calls: group.reduce((sum, site) => sum + (subject === 'client' ? site.uses : 1), 0),
    timeouts: timeoutsOf(group),
    retries: retriesFor(
      group,
      repeated.map(({ construct }) => construct),
    ),
    idempotency: idempotencyOf(
      uses.length > 0 ? uses : group,
      repeated.map(({ effect }) => effect),
    ),
    ...(latency === undefined ? {} : { latency }),
  };
}

/** In code that nobody uses. */
function unlessLeftOpen(call: RemoteLatency, { deadline }: DeadlineSite): RemoteLatency {
  return call.end === 'unbounded' && deadline.kind === 'unknown' && deadline.elsewhere !== true && call.clients === undefined
    ? { ...call, end: 'unknown', because: deadline.reason }
    : call;
}

interface Run {
  readonly construct: RetryConstruct;
  readonly effect: RepeatedEffect;
}

/** What runs calls of this row again: at its places, at the uses of a client, or anywhere where it is its library's one client. */
function runsOf(
  group: Group,
  uses: readonly RemoteLatency[],
  constructs: readonly RetryConstruct[],
  rows: readonly Group[],
): readonly Run[] {
  const [{ subject, library }] = group;
  const named = subject === 'client' ? group.flatMap(({ related }) => related) : [];
  const places = new Set([...group, ...named, ...uses].map(({ location }) => siteKey(location)));
  const alone = isAlone(group, rows);
  const isOurs = ({ location, library: { id } }: RepeatedEffect): boolean => places.has(siteKey(location)) || (alone && id === library.id);
  return constructs.flatMap((construct) => construct.runs.filter(isOurs).map((effect) => ({ construct, effect })));
}

/** The one client of its library. */
function isAlone([{ subject, library }]: Group, rows: readonly Group[]): boolean {
  return subject === 'client' && rows.filter(([other]) => other.library.id === library.id).length === 1;
}

type Call = Pick<RemoteLatency, 'location' | 'effect'>;

/** What repeating these calls would do. */
export function idempotencyOf(calls: readonly Call[], repeated: readonly RepeatedEffect[]): Dependency['idempotency'] {
  const effects = new Set<PlainEffect>([...calls, ...repeated].map(({ effect }) => effect ?? 'unknown'));
  const isWrite = ({ effect }: Call): boolean => effect === 'write';
  if (effects.has('write')) return keyOf(calls.filter(isWrite), repeated.filter(isWrite));
  if (effects.has('unknown') || effects.size === 0) return 'unknown';
  return effects.has('idempotent') ? 'idempotent' : 'reads only';
}

/** A key is looked for only in what is run again: of other writes nothing is said. */
function keyOf(writes: readonly Call[], repeated: readonly RepeatedEffect[]): Dependency['idempotency'] {
  if (repeated.some(({ key }) => key === 'none' || key === 'per-attempt')) return 'writes without a key';
  const keyed = new Set(repeated.filter(({ key }) => key !== 'unknown').map(({ location }) => siteKey(location)));
  return [...writes, ...repeated].every(({ location }) => keyed.has(siteKey(location))) ? 'writes with a key' : 'writes';
}

function compareRows(a: Dependency, b: Dependency): number {
  return compareText(a.library.title, b.library.title) || compareText(a.name, b.name) || comparePlacesOf(a, b);
}

function comparePlacesOf({ at: [a] }: Dependency, { at: [b] }: Dependency): number {
  return a && b ? compareText(a.path, b.path) || a.line - b.line || a.column - b.column : 0;
}
