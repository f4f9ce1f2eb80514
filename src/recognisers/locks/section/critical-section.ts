/** Which code runs under a lock? It is the callback of `withLock(key, work)`, or the code between the acquisition and the release. */
import { isDeleteName, isReleaseName, READ_ONLY_FUNCTION } from '../../../link/heuristics/index.ts';
import {
  contains,
  runsAt,
  argumentId,
  callsIncludingCallbacks,
  cannotFollow,
  enclosing,
  functionName,
  isBefore,
  isSameSyntax,
  locate,
  onlyMakesValue,
  parameterIds,
  usesOfValue,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, Use } from '../../../link/ir/index.ts';
import type { CriticalSection, SectionEffect, SectionTime } from '../../../link/program-facts.ts';
import { defineCallQuery } from '../../../link/query/index.ts';
import { callbacksAt, projectCallees, type CallRef, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import { resumeOffset } from '../../../models/completion/index.ts';
import type { Acquisition } from '../model/acquisition.ts';
import { callsAfter, outerCallIn } from '../model/position.ts';
import { locationKey } from '../model/site-fields.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { runsOnlyWhenRefused } from '../paths/refusal.ts';
import { releasesInFunction } from '../releases/release-calls.ts';
import { acquisitionAt } from '../wrappers/acquisitions.ts';
import { durationOfFunction, durationUntil } from './duration.ts';
import { visitOperation } from './operations.ts';
import { mayBeThrottle } from './throttles.ts';
import { newVisit, type Visit } from './visit-state.ts';
import { visitCalls, visitFunction } from './visit.ts';
import { effectsAfterConflicts } from './write-conflicts.ts';

export function criticalSection(program: Program, ref: CallRef, acquisition: Acquisition): CriticalSection {
  const section = sectionOf(program, ref, acquisition, { ...WRITES, effectsOf: (visit) => withInnerLocks(visit, ref) });
  // In `getToken()` with no proven write, the lock only avoids duplicate work.
  const isLookup = section.effects.every(({ effect }) => effect === 'unknown') && isSectionNamedAsLookup(ref, acquisition);
  return isLookup ? { ...section, looksUp: true } : section;
}

/** How long the section takes. Its writes are not examined, which is most of the work. */
export function durationOfSection(program: Program, ref: CallRef, acquisition: Acquisition): SectionTime | undefined {
  return sectionOf(program, ref, acquisition, { effectsOf: () => [] }).lasts;
}

/** What a walk through a section collects. */
interface Collector {
  readonly onOperation?: Visit['onOperation'];
  readonly effectsOf: (visit: Visit) => readonly SectionEffect[];
}

const WRITES: Collector = { onOperation: visitOperation, effectsOf: effectsAfterConflicts };

function sectionOf(program: Program, ref: CallRef, acquisition: Acquisition, collector: Collector): CriticalSection {
  const { callback } = acquisition;
  return callback === undefined
    ? sectionUntilRelease(program, ref, acquisition, collector)
    : sectionOfCallbacks(program, callback, acquisition, collector);
}

/** Marks the unfenced writes that a nearer lock guards. A second attempt at the same lock is no inner one. */
function withInnerLocks(visit: Visit, outer: CallRef): readonly SectionEffect[] {
  const isSameLock = ({ unit, call }: CallRef): boolean =>
    unit === outer.unit &&
    call.function === outer.call.function &&
    (call.arguments.length === 0 || isSameSyntax(unit, argumentId(call, 0), argumentId(outer.call, 0)));
  const inner =
    visit.unfencedWrites.length === 0
      ? []
      : visit.lockCalls.filter((ref) => !isSameLock(ref)).flatMap((ref) => writesUnder(visit.program, ref));
  return effectsAfterConflicts(visit).map((effect) => {
    const isSame = ({ location, hops = 0, late, fence }: SectionEffect): boolean =>
      locationKey(location) === locationKey(effect.location) && hops <= (effect.hops ?? 0) && late === effect.late && fence === 'none';
    return inner.some(isSame) ? { ...effect, underInnerLock: true } : effect;
  });
}

/** Empty unless the call takes a lock that is released. */
const writesUnder = defineCallQuery((program: Program, ref: CallRef): readonly SectionEffect[] => {
  const acquisition = acquisitionAt(program, ref);
  if (acquisition === undefined || (acquisition.callback === undefined && releasesInFunction(program, ref, acquisition).length === 0))
    return [];
  return sectionOf(program, ref, acquisition, WRITES).effects;
});

/** The function around the call counts only if it runs the section. `getRouter` merely stores a locked handler. */
function isSectionNamedAsLookup(ref: CallRef, { callback }: Acquisition): boolean {
  return (
    (!onlyMakesValue(ref.call) && READ_ONLY_FUNCTION.test(enclosingFunctionName(ref))) ||
    (callback !== undefined && READ_ONLY_FUNCTION.test(ref.unit.callName(ref.call)))
  );
}

/** The argument may be one of several functions: `withLock(job.key, job.work)` runs any job of a table. */
function sectionOfCallbacks(program: Program, callback: Ref, acquisition: Acquisition, collector: Collector): CriticalSection {
  const candidates = callbacksAt(program, callback);
  const sections = candidates
    .filter((candidate) => candidate.is === 'function')
    .map((fn) => sectionOfFunction(program, fn, acquisition, collector));
  const [first] = sections;
  if (first === undefined) return { seen: 'elsewhere', effects: [], complete: false };
  if (candidates.length === 1) return first;
  const complete = sections.length === candidates.length && sections.every((section) => section.complete);
  // Each job may have its own TTL, so no single duration is given.
  return {
    seen: 'here',
    effects: sections.flatMap(({ effects }) => effects),
    complete,
    unresolved: sections.find((section) => section.unresolved)?.unresolved,
  };
}

function sectionOfFunction(program: Program, fn: FunctionValue, acquisition: Acquisition, collector: Collector): CriticalSection {
  const visit = newVisit(program, acquisition, collector.onOperation);
  visit.mayHaveSignal ||= parameterIds(fn.unit, fn.function).length > 0;
  visitFunction(visit, fn, fn.frame);
  const location = locate(fn.unit, fn.unit.function(fn.function)?.span ?? [0, 0]);
  return { location, ...summarise(visit, collector.effectsOf(visit), durationOfFunction(program, fn, acquisition.primitive)) };
}

/** The section ends at the last release, or else at the end of the function. */
export function sectionUntilRelease(
  program: Program,
  ref: CallRef,
  acquisition: Acquisition,
  collector: Collector = WRITES,
): CriticalSection {
  const { unit, call: acquire, frame } = ref;
  const { primitive, via } = acquisition;
  const releases = releasesInFunction(program, ref, acquisition);
  const functionEnd = unit.function(acquire.function)?.span[1] ?? Infinity;
  const ends = releases.filter((release) => !isLeftToScope(unit, release)).map(runsAt);
  const end = ends.length === 0 ? functionEnd : Math.max(...ends);
  const plainReleases = releases.filter((call) => isBefore(acquire, call) && !doesMoreThanRelease(program, { unit, call }));
  const running = new Set(callsIncludingCallbacks(unit, acquire.function));
  const calls = callsAfter(unit, acquire)
    .filter((call) => running.has(call) && (releases.includes(call) ? doesMoreThanRelease(program, { unit, call }) : call.span[0] < end))
    .filter((call) => !plainReleases.some((release) => endsSectionBefore(unit, release, outerCallIn(unit, call, acquire.function))))
    .filter((call) => !runsOnlyWhenRefused(ref, call, via) && !cannotFollow(unit, acquire, outerCallIn(unit, call, acquire.function)));
  const visit = newVisit(program, acquisition, collector.onOperation);
  visitCalls(visit, { unit, root: acquire.function, from: resumeOffset(unit, acquire), frame }, calls);
  const section = summarise(visit, collector.effectsOf(visit), durationUntil(program, ref, end, calls, primitive));
  return releases.length === 0 && mayBeThrottle(program, ref, acquisition) ? { ...section, open: true } : section;
}

/** The release in `if (lock) stack.defer(() => lock.release())`, or in an object's disposer, does not run where it is written. */
function isLeftToScope(unit: FileUnit, release: CallEvent): boolean {
  const isDisposer = (use: Use): boolean =>
    use.as === 'property' ? /dispose/i.test(use.key) : use.as === 'argument' && ['defer', 'adopt'].includes(unit.callName(use.call));
  return unit.facts.functions.some(({ span, value }) => contains(span, release.span) && usesOfValue(unit, value).some(isDisposer));
}

/** Whether every path to the call passes the release. */
function endsSectionBefore(unit: FileUnit, release: CallEvent, call: CallEvent): boolean {
  if (release.function !== call.function || !isBefore(release, call)) return false;
  const around = enclosing(unit, call).map(({ block }) => block);
  return enclosing(unit, release).every(({ block }) => around.includes(block));
}

/** `await sync(id, key)`, which does the work and then releases the lock, is part of the section. */
function doesMoreThanRelease(program: Program, release: CallRef): boolean {
  const names = projectCallees(program, release).map((fn) => functionName(fn.unit, fn.function));
  return names.some((name) => !isReleaseName(name) && !isDeleteName(name));
}

function summarise(
  { complete, renews, unresolvedLocal, unresolved = unresolvedLocal }: Visit,
  effects: readonly SectionEffect[],
  duration: SectionTime,
): CriticalSection {
  return {
    seen: 'here',
    effects,
    complete,
    unresolved,
    lasts: { ...duration, extended: duration.extended || renews },
  };
}
