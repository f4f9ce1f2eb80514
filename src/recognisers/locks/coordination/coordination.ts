/** Which entry points of a file reach a lock or a coordination service? On every request, that limits throughput and availability. */
import { allUnits, callsTo, filePosition } from '../../../link/callgraph/index.ts';
import { functionArguments, hasCallback, locate, type FileUnit, type FunctionId } from '../../../link/ir/index.ts';
import type { CoordinationOnEntry, LockAcquisition } from '../../../link/program-facts.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { calleeText, libraryRef, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { callsRunNow } from '../../../models/calls/index.ts';
import { entriesIn, type Entry } from '../../../models/entries/index.ts';
import { arePathsTruncated, describeCallPath, feasiblePath, outgoingOfCall, type Outgoing } from '../../../models/summaries/index.ts';
import { locationKey } from '../model/site-fields.ts';
import { locksOf } from '../sites.ts';
import { frequencyOf, type EntryPath } from './frequency.ts';

/** One site for each entry point, preferring a call that always runs. Entry points that share a location share a site. */
export function coordinationOf(program: Program, unit: FileUnit): readonly CoordinationOnEntry[] {
  const byLocation = new Map<string, CoordinationOnEntry>();
  const ofEntries = entriesIn(program, unit).map((entry) =>
    entry.handlers
      .filter((handler) => handler.unit === unit || !isReportedAtHandler(program, entry, handler))
      .flatMap((handler) => coordinationInHandler(program, unit, entry, handler)),
  );
  for (const sites of [...ofEntries, ...coordinationInWrappedHandlers(program, unit)]) {
    const worst = sites.find(({ reached }) => reached.kind === 'always') ?? sites[0];
    if (worst === undefined) continue;
    const key = locationKey(worst.location);
    if (byLocation.get(key)?.reached.kind !== 'always') byLocation.set(key, worst);
  }
  return [...byLocation.values()];
}

/** `show = guarded(async () => …)` is reported in its own file, if the whole program can be searched for its route. */
function isReportedAtHandler(program: Program, { wrapped = [] }: Entry, handler: FunctionValue): boolean {
  const { unit, function: id } = handler;
  return wrapped.includes(handler) && wrappedFunctionsIn(program, unit).includes(id) && filePosition(program, unit) !== undefined;
}

/** The functions that are passed to a project function which returns a function. */
const wrappedFunctionsIn = defineQuery((program: Program, unit: FileUnit): readonly FunctionId[] => {
  return callsTo(program, unit, 'function')
    .filter((call) => hasCallback({ unit, call }) && program.evaluate({ unit, id: call.result }).is === 'function')
    .flatMap((call) => functionArguments(unit, call));
});

/** The sites of each wrapped handler of this file that another file registers. */
function coordinationInWrappedHandlers(program: Program, unit: FileUnit): readonly (readonly CoordinationOnEntry[])[] {
  const calls = wrappedFunctionsIn(program, unit).flatMap((id) => callsRunNow(unit, id));
  if (calls.every((call) => outgoingOfCall(program, { unit, call }, 'coordination').length === 0)) return [];
  return allUnits(program)
    .filter((other) => other !== unit)
    .flatMap((other) =>
      entriesIn(program, other).map((entry) =>
        entry.handlers
          .filter((handler) => handler.unit === unit && isReportedAtHandler(program, entry, handler))
          .flatMap((handler) => coordinationInHandler(program, other, entry, handler)),
      ),
    );
}

function coordinationInHandler(program: Program, unit: FileUnit, entry: Entry, handler: FunctionValue): readonly CoordinationOnEntry[] {
  return callsRunNow(handler.unit, handler.function).flatMap((call) => {
    const ref: CallRef = { unit: handler.unit, call };
    const paths = outgoingOfCall(program, ref, 'coordination').flatMap(
      (outgoing) => feasiblePath(program, outgoing, 'coordination', (path) => endsInCoordination(program, path)) ?? [],
    );
    const excludesNoStep = (): boolean => false;
    if (paths.length === 0 && arePathsTruncated(program, ref, 'coordination', excludesNoStep)) {
      const reached = { kind: 'unknown', reason: 'the calls of the handler are too many or too deep to follow' } as const;
      const location = isReportedAtHandler(program, entry, handler) ? locate(handler.unit, call.span) : locate(unit, entry.span);
      return [{ location, entry: { what: entry.what, by: entry.by }, reached, related: [] }];
    }
    return paths.map((path) => siteOfPath(program, unit, { entry, handler, call, path }));
  });
}

/** The site is at the handler's call, or at the registration if that names a handler in another file. */
function siteOfPath(program: Program, unit: FileUnit, entryPath: EntryPath): CoordinationOnEntry {
  const { entry, handler, call, path } = entryPath;
  const { ref, callee } = path;
  const registration = locate(unit, entry.span);
  const isLocal = handler.unit === unit || isReportedAtHandler(program, entry, handler);
  return {
    location: isLocal ? locate(handler.unit, call.span) : registration,
    entry: { what: [entry.what, ...entry.paths.slice(0, 1)].join(' '), by: entry.by },
    operation: {
      kind: callee.library.category === 'coordination' && callee.operation.is === 'remote-call' ? 'service' : 'lock',
      callee: calleeText(ref.unit, ref.call),
      library: libraryRef(program, callee.library, ref.unit.path, ref.call.callee),
      mayWrite: callee.operation.is === 'remote-call' && callee.operation.effect !== 'read',
    },
    reached: frequencyOf(program, entryPath),
    related: isLocal
      ? [{ location: registration, message: 'runs this callback' }, ...describeCallPath(path).slice(1)]
      : describeCallPath(path),
  };
}

/** Whether the path ends in a lock library, a request to a coordination service, or a hand-written lock. */
function endsInCoordination(program: Program, { ref, hops, callee: { operation, library } }: Outgoing): boolean {
  if (operation.is === 'lock' || operation.is === 'lock-section') return true;
  if (library.category === 'coordination') return operation.is === 'remote-call' && operation.stream !== true;
  // The site of a wrapped lock is at a caller, so every file on the path is searched.
  const key = locationKey(locate(ref.unit, ref.call.span));
  return [ref, ...hops].some(({ unit }) => exclusiveLockLocations(program, unit).has(key));
}

/** The locations of a file's exclusive locks and of their primitives, which may be in other files. */
const exclusiveLockLocations = defineQuery(
  (program: Program, unit: FileUnit): ReadonlySet<string> => {
    const locks = locksOf(program, unit).locks.filter(isExclusiveLock);
    return new Set(locks.flatMap((lock) => [lock, ...lock.related]).map(({ location }) => locationKey(location)));
  },
  { initial: new Set() },
);

/** Leaves out keys that may be cooldowns, and row and transaction locks, which are ordinary database work. */
function isExclusiveLock({ purpose, purposeUnknown, scope, release }: LockAcquisition): boolean {
  if (scope === 'lease' && release.kind === 'never') return false;
  return purpose === 'mutual-exclusion' && purposeUnknown !== true && scope !== 'row' && scope !== 'transaction';
}
