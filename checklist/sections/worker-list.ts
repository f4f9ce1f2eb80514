/** Finds each worker of the reviewed services once, with the consumers and polls that belong to it. */
import { resultOf } from '../../src/base/recording.ts';
import type { EntryReach, EntryWork } from '../../src/link/index.ts';
import type { BackgroundSite, Location, RepeatedWrite } from '../../src/link/program-facts.ts';
import { isRunOnlyByOthers, type ConsumerModel, type ServiceModel } from '../../src/system/index.ts';
import { placeOf, siteKey } from '../model/place.ts';
import type { Place } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { backgroundSites } from './background-work.ts';

export interface FoundWorker {
  /** Absent if its handler is unresolved. */
  readonly entry: EntryReach | undefined;
  readonly at: Place;
  readonly services: string[];
  readonly consumers: readonly ConsumerModel[];
  readonly polls: BackgroundSite[];
}

type Listed = Pick<FoundWorker, 'entry' | 'at' | 'consumers'>;

export function findWorkers(reviewed: Reviewed): readonly FoundWorker[] {
  const { system, includesPath, servicesOf } = reviewed;
  const found = new Map<string, FoundWorker>();
  for (const service of system.services) {
    for (const worker of workersOf(service, reviewed)) {
      const { entry, at, consumers } = worker;
      if (!includesPath(at.path) || (entry && isRunOnlyByOthers(service, entry.location, system.servicesAt))) continue;
      const key = [entry?.id ?? [at.path, at.line, at.column], consumers[0]?.lambda?.name].join('\n');
      const same = found.get(key) ?? { ...worker, services: [], polls: [] };
      if (!same.services.includes(service.name)) same.services.push(service.name);
      found.set(key, same);
    }
  }
  const workers = [...found.values()];
  for (const poll of backgroundSites(reviewed)) {
    const at = placeOf(poll.driver?.at ?? poll.location);
    const isDriver = ({ entry }: FoundWorker): boolean =>
      entry !== undefined && siteKey(entry.location) === siteKey(poll.driver?.at ?? poll.location);
    const isReader = ({ entry, consumers }: FoundWorker): boolean =>
      consumers.some(({ location }) => location && siteKey(location) === siteKey(poll.location)) ||
      (!poll.isPoller && runsCodeAt(entry, poll.location, reviewed));
    const isSameDriver = ({ polls }: FoundWorker): boolean =>
      polls.some(({ driver }) => driver && poll.driver && siteKey(driver.at) === siteKey(poll.driver.at));
    const owner = workers.find(isDriver) ?? workers.find(isReader) ?? workers.find(isSameDriver);
    if (owner !== undefined) owner.polls.push(poll);
    else if (!reviewed.hasSystem || servicesOf(at).length > 0 || !reviewed.isPartial) {
      const entry = system.services
        .flatMap(({ entries }) => entries)
        .find(({ location }) => poll.driver && siteKey(location) === siteKey(poll.driver.at));
      workers.push({ entry, at, services: [...servicesOf(at)], consumers: [], polls: [poll] });
    }
  }
  return workers;
}

/** The users of one helper or base class share its handler, and that handler's summary has the writes of them all. */
export function isOwnWrite({ entry }: FoundWorker, { location }: RepeatedWrite): boolean {
  return entry?.registeredAt === undefined || [...entry.reaches].some((call) => siteKey(call.location) === siteKey(location));
}

/** Without the writes of the workers that share its registration. */
export function ownWork(worker: FoundWorker): EntryWork | undefined {
  const work = worker.entry && resultOf(worker.entry.work);
  const runs = work?.runs.map((run) => ({ ...run, duplicates: run.duplicates.filter(({ repeats }) => isOwnWrite(worker, repeats)) }));
  return work && runs && { ...work, runs };
}

/** Whether the code at a location is part of a function that the entry point reaches. */
export function runsCodeAt(entry: EntryReach | undefined, location: Location, { system }: Reviewed): boolean {
  if (entry === undefined) return false;
  return system.contextOf?.(location).functions.some((span) => entry.functions.has(span)) === true;
}

export function isWithin({ path, start }: Location, outer: Location): boolean {
  return path === outer.path && outer.start.offset <= start.offset && start.offset <= outer.end.offset;
}

function workersOf(service: ServiceModel, reviewed: Reviewed): readonly Listed[] {
  const consumers = service.consumers.filter(({ forwarded }) => forwarded !== true);
  const others = [...service.files].flatMap((path) => reviewed.system.otherWorkersIn?.(path) ?? []);
  const verifiers = others.filter(({ webhook }) => webhook !== undefined);
  const isBehind = (route: EntryReach, verifier: EntryReach): boolean =>
    route.by === 'request' && !route.isMiddleware && [...verifier.functions].slice(0, 1).some((span) => route.functions.has(span));
  const entries = service.entries.flatMap((entry): readonly EntryReach[] => {
    const verifier = entry.webhook === 'verified' ? undefined : verifiers.find((one) => isBehind(entry, one));
    if (verifier !== undefined) return [{ ...entry, webhook: 'verified', delivery: verifier.delivery }];
    return entry.by !== 'request' || entry.webhook !== undefined ? [entry] : [];
  });
  const unlisted = others.filter((other) =>
    other.webhook === undefined
      ? // A loop around a known consumer is that consumer.
        !other.poller || !consumers.some(({ entry }) => entry && [...other.reaches].every((call) => entry.reaches.has(call)))
      : !entries.some((entry) => isBehind(entry, other)),
  );
  const listed = [...entries, ...unlisted].map((entry) => ({
    entry,
    at: placeOf(entry.namedAt ?? entry.location),
    consumers: consumers.filter((consumer) => consumer.entry?.id === entry.id),
  }));
  const unresolved = consumers.filter((consumer) => !listed.some((worker) => worker.consumers.includes(consumer)));
  return [
    ...listed.filter((one) => one.consumers.length > 0 || !isOtherEvent(one.entry, service)),
    ...unresolved.map((one) => ({ entry: one.entry, at: placeOf(one.location ?? one.at), consumers: [one] })),
  ];
}

/** A message on a socket, or a function that nothing is seen to trigger. */
function isOtherEvent({ by, delivery, registeredAt, location }: EntryReach, { functions }: ServiceModel): boolean {
  if (by !== 'message' || delivery?.redelivery !== undefined || registeredAt !== undefined) return false;
  return !functions.some(({ entry, triggers }) => entry?.path === location.path && triggers.length > 0);
}
