/** The workers of a service, each with its consumer and its entry point. */
import { factsOf } from '../../link/callgraph/index.ts';
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import type { Topic } from '../../link/program-facts.ts';
import type { Program } from '../../link/values/index.ts';
import { entriesIn, indirectRegistrationsIn, registrantsOf, type Registrant } from '../../models/entries/index.ts';
import { consumersByTopic, workersIn, type Consumer } from '../messaging/index.ts';
import type { EntryReach, ServiceWorkers, WorkerReach } from './facts.ts';
import { indirectEntry } from './indirect-entry.ts';
import { workersBehind, type ReachOf } from './worker-entry.ts';

/** One registration may be listed at its library call, at a subclass and at the calls of its helpers. */
interface ListedWorker extends WorkerReach {
  readonly call: CallEvent | undefined;
  readonly by: Registrant | undefined;
  /** Those between it and the library, whose workers it describes more exactly. */
  readonly through: readonly Registrant[];
}

export function listedWorkersIn(
  program: Program,
  unit: FileUnit,
  nameOf: (topic: Topic) => string,
  reachOf: ReachOf,
): readonly ListedWorker[] {
  const entries = entriesIn(program, unit).filter(({ by }) => by !== 'request');
  const topicsOf = (worker: Consumer | undefined): string => worker?.site.topics.map(nameOf).join(', ') ?? '';

  function entryOf(worker: Consumer): EntryReach | undefined {
    const { site, registration, handler } = worker;
    const registered = registration && entries.find((entry) => workersBehind(program, unit, entry).includes(worker));
    if (registered !== undefined) return reachOf(unit, registered);
    const what = site.exported ?? `on ${topicsOf(worker) || site.broker}`;
    const span = (handler && factsOf(handler)?.nameSpan) ?? [0, 0];
    return handler && reachOf(handler.unit, { by: 'message', what, paths: [], span, handlers: [handler], worker });
  }

  const named = consumersByTopic(program, unit);
  const consumers = named.filter(({ indirect }) => indirect === undefined);
  const direct = consumers.map((worker) => ({ consumer: worker.site, entry: entryOf(worker), call: worker.registration?.call }));
  const withoutBroker = entries
    .map((entry) => ({ consumer: undefined, entry: reachOf(unit, entry), call: entry.call }))
    .filter(({ entry }) => !direct.some((one) => one.entry === entry));
  const supplied = indirectRegistrationsIn(program, unit)
    .filter(({ by, ref }) => !named.some(({ indirect }) => indirect?.by === by && indirect.ref.call === ref.call))
    .flatMap((indirect) => {
      const workers = workersIn(program, unit).filter((worker) => worker.indirect === indirect);
      return (workers.length > 0 ? workers : [undefined]).map((worker) => ({ ...indirect, worker }));
    });
  const uses = [...named.flatMap((worker) => (worker.indirect ? { ...worker.indirect, worker } : [])), ...supplied];
  return [
    ...[...direct, ...withoutBroker].map((one) => ({ ...one, by: one.call, through: [] })),
    ...uses.flatMap((use): readonly ListedWorker[] => {
      const { by, ref, worker } = use;
      const entry = indirectEntry(program, { ...use, unit, topics: topicsOf(worker) }, reachOf);
      if (entry === undefined && !named.some((one) => one === worker)) return [];
      return [{ consumer: worker?.site, entry, call: ref.call, by, through: registrantsOf(ref).filter((one) => one !== by) }];
    }),
  ];
}

/** The whole list, without a helper or a base class whose users are listed. */
export function serviceWorkers(
  listed: readonly ListedWorker[],
  internal: readonly EntryReach[],
  files: ReadonlySet<string>,
): ServiceWorkers {
  const hasTopics = ({ consumer }: ListedWorker): boolean => (consumer?.topics.length ?? 0) > 0;
  const isReplaced = (worker: ListedWorker): boolean => {
    const users = listed.filter(({ call, through }) => call === worker.call && through.some((one) => one === worker.by));
    if (users.length === 0) return false;
    if (!hasTopics(worker) && users.some(hasTopics)) return true;
    // It may be used directly too.
    const calls = [...(worker.entry?.reaches ?? [])].filter(({ origin }) => files.has(origin.path));
    return calls.every((call) => users.some(({ entry }) => entry?.reaches.has(call)));
  };
  const replaced = new Set(listed.filter(isReplaced));
  return {
    workers: [
      ...listed.filter((worker) => !replaced.has(worker)),
      ...internal.map((entry): WorkerReach => ({ consumer: undefined, entry, isInternal: true })),
    ],
    replaced: new Set([...replaced].flatMap(({ entry }) => entry ?? [])),
  };
}
