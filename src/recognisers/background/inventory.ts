/** Joins each poll to its driver, claim and retry, for the review. */
import { factsOf, functionOf } from '../../link/callgraph/index.ts';
import { contains, locate, type FileUnit } from '../../link/ir/index.ts';
import type { BackgroundDriver, BackgroundSite, Location } from '../../link/program-facts.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { entriesIn, type Entry } from '../../models/entries/index.ts';
import { printableTable } from '../tables/index.ts';
import { callClosure, callsOfFunction } from './call-closure.ts';
import { claimsIn } from './claims.ts';
import { driversOf } from './drivers.ts';
import { periodOf } from './period.ts';
import { pollersIn, pollsAmong, type Poll, type Poller } from './pollers.ts';
import { callsOfRun, repeatersIn, type Repeater } from './repeaters.ts';
import { storedRetriesIn } from './stored-retries.ts';

/** The pollers and schedules of the file, and then its claims and stored retries, which a poller of any file may list too. */
export function backgroundOf(program: Program, unit: FileUnit): readonly BackgroundSite[] {
  const polled = pollersIn(program, unit).flatMap((poller) => sitesOfPoller(program, poller));
  const byPlatform = entriesIn(program, unit)
    .filter(({ call }) => !repeatersIn(program, unit).some((one) => one.call === call))
    .flatMap((entry) => sitesOfSchedule(program, unit, entry));
  const claims = claimsIn(program, unit).flatMap((claim) =>
    claim.polledAt ? { ...siteAt(program, claim.polledAt, claim.table), claim } : [],
  );
  const retries = storedRetriesIn(program, unit).map((retry) => ({
    ...siteAt(program, retry.stored?.polledAt ?? retry.location, retry.stored?.table),
    retry,
  }));
  return [...polled, ...byPlatform, ...claims, ...retries];
}

/** What a timer, loop or schedule polls. `repeater` is absent if a platform starts the entry point. */
export function pollsOf(program: Program, unit: FileUnit, entry: Entry, repeater: Repeater | undefined): readonly BackgroundSite[] {
  if (repeater === undefined) return sitesOfSchedule(program, unit, entry);
  return pollersIn(program, unit).flatMap((poller) => (poller.repeater === repeater ? sitesOfPoller(program, poller) : []));
}

function sitesOfPoller(program: Program, { repeater, polls, isStarted }: Poller): readonly BackgroundSite[] {
  const driver = { kind: repeater.kind, at: locate(repeater.unit, repeater.span), periodMs: periodOf(program, repeater) };
  return sitesOfRun(program, isStarted ? driver : { ...driver, startNotSeen: true }, [...callsOfRun(program, repeater).values()], polls);
}

function sitesOfSchedule(program: Program, unit: FileUnit, { by, span, handlers }: Entry): readonly BackgroundSite[] {
  if (by !== 'cron') return [];
  const calls = [...callClosure(program, handlers.flatMap(callsOfFunction)).values()];
  return sitesOfRun(program, { kind: 'schedule', at: locate(unit, span) }, calls, pollsAmong(program, calls));
}

function sitesOfRun(
  program: Program,
  driver: BackgroundDriver,
  calls: readonly CallRef[],
  polls: readonly Poll[],
): readonly BackgroundSite[] {
  const units = [...new Set(calls.map(({ unit }) => unit))];
  const isReached = ({ location: { path, start, end } }: { readonly location: Location }): boolean =>
    calls.some((ref) => {
      const fn = factsOf(functionOf(ref));
      return (
        ref.unit.path === path && contains(fn === undefined || fn.kind === 'module' ? ref.call.span : fn.span, [start.offset, end.offset])
      );
    });
  return polls
    .filter((poll) => poll === polls.find(({ key, source }) => key === poll.key && source === poll.source))
    .map(({ ref, source, name, key }) => {
      const locking = polls.find((poll) => poll.key === key && poll.locksRows)?.ref;
      const claim = units.flatMap((unit) => claimsIn(program, unit)).find((one) => one.table === key && isReached(one));
      const retry = units
        .flatMap((unit) => storedRetriesIn(program, unit))
        .find((one) => one.stored?.table === (source === 'table' ? key : undefined) && isReached(one));
      const location = locate(ref.unit, ref.call.span);
      return { location, source, name, driver, claim, retry, lockedAt: locking && locate(locking.unit, locking.call.span), isPoller: true };
    });
}

function siteAt(program: Program, location: Location, table: string | undefined): BackgroundSite {
  const unit = program.unit(location.path);
  const call = unit?.facts.calls.find(
    ({ span }) => contains(span, [location.start.offset, location.end.offset]) && span[0] === location.start.offset,
  );
  const ref = unit && call && { unit, call };
  const name = (ref && pollsAmong(program, [ref])[0]?.name) ?? printableTable(table ?? '');
  return { location, source: table === undefined ? 'queue' : 'table', name, driver: ref && driversOf(program, ref)[0], isPoller: false };
}
