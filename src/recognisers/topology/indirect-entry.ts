/** The entry point of a handler that a helper or a base class registers for one of its users. */
import { record, resultOf } from '../../base/recording.ts';
import { factsOf } from '../../link/callgraph/index.ts';
import { contains, locate, type FileUnit } from '../../link/ir/index.ts';
import type { EntryLatency, Location } from '../../link/program-facts.ts';
import { calleeText, libraryCalleeOf, type FunctionValue, type Program } from '../../link/values/index.ts';
import { functionsPassed, handlerArguments, subclassOf, withReceiver, type IndirectRegistration } from '../../models/entries/index.ts';
import { latencyOfEntry } from '../latency/index.ts';
import { genericOf, type Consumer } from '../messaging/index.ts';
import { callsReached } from './call-graph.ts';
import type { EntryReach } from './facts.ts';
import type { ReachOf, WorkerEntry } from './worker-entry.ts';

interface Use extends IndirectRegistration {
  readonly unit: FileUnit;
  /** Absent for a library that is no broker. */
  readonly worker: Consumer | undefined;
  /** As reports print them. */
  readonly topics: string;
}

/** Undefined if the handler is unresolved, or if this user supplies neither work nor a topic. */
export function indirectEntry(program: Program, use: Use, reachOf: ReachOf): EntryReach | undefined {
  const { by, ref, worker, topics } = use;
  const operation = libraryCalleeOf(program, ref)?.operation;
  if (operation?.is !== 'handler') return undefined;
  const handlers = worker?.taskName && worker.handler ? [worker.handler] : handlerArguments(program, ref, operation).map(withReceiver);
  const { supplied, shared } = splitHandlers(program, use, handlers);
  const addsTopic = worker !== undefined && topics !== '' && genericOf(program, worker)?.site.topics.length === 0;
  if (handlers.length === 0 || (supplied.length === 0 && !addsTopic)) return undefined;

  const subclass = subclassOf(ref);
  const call = 'callee' in by ? by : undefined;
  const user = subclass?.name ?? (call ? calleeText(use.unit, call) : `on ${worker?.site.broker ?? ''}`);
  const only = supplied.length === 1 && (topics !== '' || subclass !== undefined) ? supplied[0] : undefined;
  const unit = only?.unit ?? use.unit;
  const entry: WorkerEntry = {
    by: operation.entry,
    what: topics === '' ? user : `on ${topics}`,
    paths: [],
    span: (only && factsOf(only)?.nameSpan) ?? call?.span ?? use.span,
    ...(only === undefined && topics === '' && call && { call }),
    handlers,
    worker,
    registration: ref,
  };
  const whole = reachOf(unit, { ...entry, handlers: [...shared, ...supplied] });
  const own = supplied.map((fn) => reachOf(unit, { ...entry, handlers: [fn] }));
  return {
    ...whole,
    latency: latencyOfUser(whole, own, latencyOfEntry(program, unit, entry)),
    work: record(() => resultOf(reachOf(unit, entry).work)),
    ...(subclass && { handlerName: subclass.name }),
    registeredAt: locate(ref.unit, ref.call.span),
  };
}

/** `supplied`: where the handlers enter the user's code. `shared`: the other handlers, and the inherited methods that they call. */
function splitHandlers(
  program: Program,
  { unit, by, ref }: Use,
  handlers: readonly FunctionValue[],
): Readonly<Record<'supplied' | 'shared', readonly FunctionValue[]>> {
  const instance = ref.frame?.receiver?.is === 'instance' ? ref.frame.receiver : undefined;
  const subclass = subclassOf(ref);
  const calls = ['callee' in by ? { unit, call: by } : [], instance?.creation ?? []].flat();
  const passed = new Set(calls.flatMap((call) => functionsPassed(program, call)).map(factsOf));
  const isSupplied = (fn: FunctionValue): boolean =>
    passed.has(factsOf(fn)) ||
    (subclass !== undefined && fn.unit === instance?.unit && contains(subclass.span, factsOf(fn)?.span ?? [0, 0]));
  const all = new Map(handlers.map((fn) => [factsOf(fn), fn]));
  for (const caller of all.values()) {
    callsReached(program, isSupplied(caller) ? [] : [caller], ({ targets }) => {
      for (const target of targets.filter((fn) => !all.has(factsOf(fn)))) {
        const { receiver } = target;
        const isOnInstance = receiver?.is === 'instance' && receiver.unit === instance?.unit && receiver.class === instance.class;
        if (isSupplied(target) || isOnInstance) all.set(factsOf(target), withReceiver(target));
      }
      return false;
    });
  }
  return { supplied: [...all.values()].filter(isSupplied), shared: [...all.values()].filter((fn) => !isSupplied(fn)) };
}

/** The latency of the shared handler covers all users or none, so it counts only where its calls are those of this one. */
function latencyOfUser({ waitsFor }: EntryReach, own: readonly EntryReach[], shared: EntryLatency | undefined): EntryLatency | undefined {
  if (waitsFor.size === 0) return undefined;
  if (own.length === 1 && own[0]?.waitsFor.size === waitsFor.size) return own[0].latency;
  const latencies = own.flatMap(({ latency }) => latency ?? []).sort((a, b) => b.ms - a.ms);
  const unbounded = latencies.find(({ end }) => end === 'unbounded');
  if (unbounded !== undefined) return unbounded;
  const waited = new Set([...waitsFor].map(({ location }) => lineKey(location)));
  const calls = shared?.calls.filter(({ location }) => waited.has(lineKey(location))) ?? [];
  if (calls.length === shared?.calls.length && (shared.end === 'unbounded' || calls.length >= waitsFor.size)) return shared;
  const partial = latencies[0] ?? (shared && { ...shared, ms: 0, calls });
  return partial && { ...partial, end: 'unknown', because: 'its calls are spread over its handler and the code that registers it' };
}

function lineKey({ path, start }: Location): string {
  return `${path}:${start.line}`;
}
