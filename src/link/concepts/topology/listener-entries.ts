/** An entry point for each subclass of a class that subscribes to messages or jobs, and for each call of a worker factory. */
import { record, resultOf } from '../../../base/recording.ts';
import type { ClassFacts } from '../../../extract/file-facts.ts';
import { factsOf } from '../../callgraph/callers.ts';
import { classAround } from '../../ir/class-around.ts';
import { locate, type FileUnit } from '../../ir/unit.ts';
import type { EntryLatency, Location } from '../../program-facts.ts';
import { entriesIn, type Entry } from '../../summaries/entries/entries.ts';
import { handlerArguments, onlyFunctions } from '../../summaries/entries/handlers.ts';
import {
  indirectRegistrationsIn,
  throughInstance,
  withReceiver,
  type IndirectRegistration,
} from '../../summaries/entries/indirect-registrations.ts';
import type { CallRef, FunctionValue } from '../../values/abstract.ts';
import { argumentsFrom } from '../../values/arguments.ts';
import { calleeOf } from '../../values/callee.ts';
import { instanceOf } from '../../values/instances.ts';
import { calleeName } from '../../values/name.ts';
import type { Program } from '../../values/program.ts';
import { latencyOfEntry } from '../latency/index.ts';
import { consumerAt } from '../messaging/index.ts';
import { callsReached, functionsReached } from './call-graph.ts';
import { deliveryOf } from './entry-delivery.ts';
import type { EntryReach } from './facts.ts';

type ReachOf = (unit: FileUnit, entry: Entry) => EntryReach;

/** It does not matter how a subclass is started, since lists and containers hide that. */
export function listenerEntriesIn(program: Program, unit: FileUnit, reachOf: ReachOf): readonly EntryReach[] {
  const subclasses = unit.facts.classes
    .filter((one) => one.extends !== undefined && !one.abstract)
    .flatMap((subclass) =>
      throughInstance(program, instanceOf(program, unit, subclass.id)).flatMap(
        (ref) => listenerEntry(program, unit, subclass, ref, reachOf) ?? [],
      ),
    );
  return [...subclasses, ...indirectRegistrationsIn(program, unit).flatMap((one) => factoryEntry(program, unit, one, reachOf))];
}

/** `createWorker('mail', send)`. A consumer whose topic resolves is listed with the consumers instead. */
function factoryEntry(program: Program, unit: FileUnit, { span, ref }: IndirectRegistration, reachOf: ReachOf): readonly EntryReach[] {
  const call = unit.facts.calls.find(({ calleeSpan, construct }) => calleeSpan === span && !construct);
  const callee = calleeOf(program, ref);
  if (call === undefined || callee.is !== 'operation' || callee.operation.is !== 'handler') return [];
  const handlers = handlerArguments(program, ref, callee.operation);
  if (handlers.length === 0 || (consumerAt(program, ref)?.site.topics.length ?? 0) > 0) return [];
  // Latency is computed without the factory's arguments, so the functions that it runs are listed as handlers too.
  const run = functionsReached(program, handlers, () => true);
  const passed = argumentsFrom(program, { unit, call }, 0)
    .flatMap(onlyFunctions)
    .filter((fn) => run.has(factsOf(fn)?.span ?? [0, 0]));
  const entry: Entry = {
    by: callee.operation.entry,
    what: calleeName(unit, call),
    paths: [],
    span: call.span,
    call,
    handlers: [...handlers, ...passed],
  };
  const delivery = deliveryOf(program, ref.unit, { ...entry, span: ref.call.span, call: ref.call, handlers });
  return [{ ...reachOf(unit, entry), delivery, registeredAt: locate(ref.unit, ref.call.span) }];
}

function listenerEntry(
  program: Program,
  unit: FileUnit,
  subclass: ClassFacts,
  registration: CallRef,
  reachOf: ReachOf,
): EntryReach | undefined {
  const { handler, site } = consumerAt(program, registration) ?? {};
  if (handler === undefined || site === undefined) return undefined;
  const { methods, templates } = methodsCalled(program, handler, unit, subclass);
  const names = site.topics.map(({ kind, name }) => (kind === 'literal' ? name : `$${name}`));
  const topics = names.join(', ');
  if (methods.length === 0 && topics === '') return undefined;
  const inherited = entriesIn(program, registration.unit).find(({ call }) => call === registration.call);
  const [only] = methods.length === 1 ? methods : [];
  const entry: Entry = {
    by: inherited?.by ?? 'message',
    // A queue's URL or ARN may hold credentials or an account.
    what: topics === '' || topics.includes('://') || topics.includes('arn:') ? (subclass.name ?? `on ${site.broker}`) : `on ${topics}`,
    paths: [],
    span: (only && factsOf(only)?.nameSpan) ?? subclass.nameSpan,
    handlers: [handler],
  };
  const whole = reachOf(unit, { ...entry, handlers: templates });
  const own = methods.map((method) => reachOf(unit, { ...entry, handlers: [method] }));
  return {
    ...whole,
    latency: subclassLatency(whole, own, latencyOfEntry(program, unit, entry)),
    work: record(() => resultOf(reachOf(unit, entry).work)),
    lostUpdates: (only === handler ? own : [whole, ...own]).flatMap(({ lostUpdates }) => lostUpdates),
    delivery: inherited && deliveryOf(program, registration.unit, inherited),
    handlerName: subclass.name,
    topics: names.filter((name) => !name.includes('://') && !name.includes('arn:')),
    registeredAt: locate(registration.unit, registration.call.span),
  };
}

/** The latency of the inherited handler covers all subclasses or none, so it counts only where its calls are those of this one. */
function subclassLatency(
  { waitsFor }: EntryReach,
  own: readonly EntryReach[],
  inherited: EntryLatency | undefined,
): EntryLatency | undefined {
  if (waitsFor.size === 0) return undefined;
  if (own.length === 1 && own[0]?.waitsFor.size === waitsFor.size) return own[0].latency;
  const latencies = own.flatMap(({ latency }) => latency ?? []).sort((a, b) => b.ms - a.ms);
  const unbounded = latencies.find(({ end }) => end === 'unbounded');
  if (unbounded !== undefined) return unbounded;
  const waited = new Set([...waitsFor].map(({ location }) => lineKey(location)));
  const calls = inherited?.calls.filter(({ location }) => waited.has(lineKey(location))) ?? [];
  if (calls.length === inherited?.calls.length && (inherited.end === 'unbounded' || calls.length >= waitsFor.size)) return inherited;
  const partial = latencies[0] ?? (inherited && { ...inherited, ms: 0, requests: calls.length, calls });
  return partial && { ...partial, end: 'unknown', more: true, because: 'its calls are spread over the class and its base class' };
}

function lineKey({ path, start }: Location): string {
  return `${path}:${start.line}`;
}

/** `methods`: where the inherited handler enters the subclass. `templates`: that handler, and the inherited methods that it calls. */
function methodsCalled(
  program: Program,
  handler: FunctionValue,
  unit: FileUnit,
  { id }: ClassFacts,
): Readonly<Record<'methods' | 'templates', readonly FunctionValue[]>> {
  const isOwn = (fn: FunctionValue): boolean => fn.unit === unit && classAround(unit, fn.function) === id;
  if (isOwn(handler)) return { methods: [handler], templates: [handler] };
  const methods = new Map<number, FunctionValue>();
  const templates = new Map([[factsOf(handler), handler]]);
  for (const template of templates.values()) {
    callsReached(program, [template], ({ targets }) => {
      for (const target of targets) {
        const { receiver } = target;
        const isOnSubclass = receiver?.is === 'instance' && receiver.unit === unit && receiver.class === id;
        if (isOwn(target)) methods.set(target.function, target);
        else if (isOnSubclass && !templates.has(factsOf(target))) templates.set(factsOf(target), withReceiver(target));
      }
      return false;
    });
  }
  return { methods: [...methods.values()], templates: [...templates.values()] };
}
