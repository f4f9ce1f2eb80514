/** The ends of messages that the topics of publishers and consumers do not join by themselves. */
import { LISTENER_CLASS, PUBLISHER_CLASS, TOPIC_FIELD } from '../../link/heuristics/index.ts';
import type { Contract } from '../../link/index.ts';
import { callsNamed, locate, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import { argument, argumentRef, callees, injectedFieldAt, type CallRef, type Program } from '../../link/values/index.ts';
import { memberRef } from '../retries/index.ts';
import { namesAt, throughWrappers, type ContractTerms } from './contract-names.ts';
import { queueClassContractsIn } from './queue-classes.ts';

/** An argument by its position, or an option of the first argument. */
type Slot = number | string;

interface MessageCall extends Pick<Contract, 'kind' | 'side'> {
  readonly methods: readonly string[];
  /** Ids of catalog entries; absent where the method's name is unmistakable. */
  readonly library?: RegExp;
  /** The first that resolves. */
  readonly name: readonly Slot[];
  readonly key?: Slot;
  readonly queue?: Slot;
}

const NEST = /^nestjs-microservices$/;
const MESSAGE_CALLS: readonly MessageCall[] = [
  { methods: ['send'], library: NEST, kind: 'pattern', side: 'sends', name: [0] },
  { methods: ['emit'], library: NEST, kind: 'event', side: 'sends', name: [0] },
  { methods: ['MessagePattern', 'EventPattern'], kind: 'pattern', side: 'receives', name: [0] },
  { methods: ['publish'], library: /amqp|rabbitmq/, kind: 'exchange', side: 'sends', name: [0], key: 1 },
  { methods: ['request'], library: /rabbitmq/, kind: 'exchange', side: 'sends', name: ['exchange'], key: 'routingKey' },
  { methods: ['bindQueue'], kind: 'exchange', side: 'receives', name: [1], key: 2, queue: 0 },
  { methods: ['RabbitSubscribe', 'RabbitRPC'], kind: 'exchange', side: 'receives', name: ['exchange'], key: 'routingKey' },
  { methods: ['sendToQueue'], kind: 'queue', side: 'sends', name: [0] },
  { methods: ['consume'], library: /amqp/, kind: 'queue', side: 'receives', name: [0] },
  { methods: ['Processor', 'Worker'], library: /bull/, kind: 'queue', side: 'receives', name: ['name', 0] },
  { methods: ['send'], library: /kafka/, kind: 'topic', side: 'sends', name: ['topic'] },
  { methods: ['subscribe'], library: /kafka/, kind: 'topic', side: 'receives', name: ['topic', 'topics'] },
  { methods: ['request'], library: /^nats$/, kind: 'pattern', side: 'sends', name: [0] },
  { methods: ['subscribe'], library: /^nats$/, kind: 'pattern', side: 'receives', name: [0] },
];

/** The patterns, exchanges, queues and topics that the file sends to or receives from. */
export function messageContractsIn(program: Program, unit: FileUnit): readonly Contract[] {
  const ofCalls = MESSAGE_CALLS.flatMap((row) =>
    [...new Set([...callsNamed(unit, row.methods), ...aliasedConstructions(program, unit, row)])]
      .filter((call) => row.library === undefined || isOfLibrary(program, { unit, call }, row.library))
      .flatMap((call) => throughWrappers(program, { unit, call }, (seen) => termsOf(program, seen, row))),
  );
  return [...ofCalls, ...injectedQueues(program, unit), ...eventClasses(program, unit), ...queueClassContractsIn(program, unit)];
}

/** `new WorkerClass(name)` with `const WorkerClass = isPro ? WorkerPro : Worker`. */
function aliasedConstructions(program: Program, unit: FileUnit, { methods }: MessageCall): readonly CallEvent[] {
  if (!methods.includes('Worker')) return [];
  return unit.facts.calls.filter(
    (call) => call.construct && callees(program, { unit, call }).some((one) => one.is === 'operation' && one.operation.is === 'handler'),
  );
}

/** A client that is passed in without a type counts where the file imports the library. */
function isOfLibrary(program: Program, ref: CallRef, library: RegExp): boolean {
  return callees(program, ref).some((callee) =>
    callee.is === 'operation'
      ? library.test(callee.library.id) && !('observable' in callee.operation)
      : callee.is !== 'function' && ref.unit.facts.imports.some(({ specifier }) => library.test(specifier)),
  );
}

function termsOf(program: Program, ref: CallRef, { kind, side, ...slots }: MessageCall): readonly ContractTerms[] {
  const read = (slot: Slot | undefined): readonly string[] => {
    if (typeof slot !== 'string') return slot === undefined ? [] : namesAt(program, argumentRef(ref, slot));
    const options = argument(program, ref, 0);
    return namesAt(program, options && memberRef(program, options, (key) => key === slot));
  };
  const names = slots.name.map(read).find((found) => found.length > 0) ?? [undefined];
  const keys = typeof slots.key === 'number' && argumentRef(ref, slots.key) === undefined ? [''] : read(slots.key);
  const common = { kind, side, queue: read(slots.queue)[0], clientNames: clientNames(program, ref) };
  return names.flatMap((name) => (keys.length > 0 ? keys : [undefined]).map((key) => ({ ...common, name, key })));
}

/** `ORDERS_SERVICE` and `ordersClient` of `@Inject(ORDERS_SERVICE) ordersClient`. */
function clientNames(program: Program, { unit, call }: CallRef): readonly string[] {
  const injected = injectedFieldAt({ unit, id: unit.receiverId(call) });
  if (injected === undefined) return [];
  return [...injected.decorators.flatMap((one) => namesAt(program, argumentRef({ unit, call: one }, 0))), injected.field.name];
}

/** `this.mail.add(…)` with `@InjectQueue('mail') mail`. */
function injectedQueues(program: Program, unit: FileUnit): readonly Contract[] {
  return callsNamed(unit, ['add', 'addBulk']).flatMap((call) =>
    (injectedFieldAt({ unit, id: unit.receiverId(call) })?.decorators ?? [])
      .filter((decorator) => unit.callName(decorator) === 'InjectQueue')
      .flatMap((decorator) => namesAt(program, argumentRef({ unit, call: decorator }, 0)))
      .map((name): Contract => ({ kind: 'queue', side: 'sends', name, location: locate(unit, call.span), callers: [] })),
  );
}

/** `class Created extends Publisher { subject = Subjects.Created }`, whose base class is often in an installed package. */
function eventClasses(program: Program, unit: FileUnit): readonly Contract[] {
  return unit.facts.classes.flatMap(({ extends: parent, fields, nameSpan }) => {
    const base = unit.identifier(parent) ?? '';
    const id = fields.find(({ name }) => TOPIC_FIELD.test(name))?.initialiser;
    if (id === undefined || !(PUBLISHER_CLASS.test(base) || LISTENER_CLASS.test(base))) return [];
    const side = PUBLISHER_CLASS.test(base) ? 'sends' : 'receives';
    return namesAt(program, { unit, id }).map((name): Contract => ({
      kind: 'topic',
      side,
      name,
      location: locate(unit, nameSpan),
      callers: [],
    }));
  });
}
