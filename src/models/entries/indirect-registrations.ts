/** Job and message handlers that a file registers through the project's own helpers and base classes. */
import { callsTo, factsOf, operationsIn } from '../../link/callgraph/index.ts';
import { contains, PRIMITIVE_KINDS, rootOf, type CallEvent, type ClassFacts, type FileUnit, type Span } from '../../link/ir/index.ts';
import { defineQuery, limits } from '../../link/query/index.ts';
import { calleeOf, instanceOf, lineage, outermostFrame } from '../../link/values/index.ts';
import type { CallRef, FunctionValue, InstanceValue, Program } from '../../link/values/index.ts';

/** What supplies the queue or the handler of a registration: a call, or a subclass. */
export type Registrant = CallEvent | ClassFacts;

export interface IndirectRegistration {
  readonly by: Registrant;
  /** The call of the helper, or the name of the subclass. */
  readonly span: Span;
  /** The library call, in a frame that binds the helper's parameters and `this`. */
  readonly ref: CallRef;
}

/** The handler registrations behind `register('mails', send)`, `new Runner('mails', send)` and `class Mails extends BaseWorker`. */
export const indirectRegistrationsIn = defineQuery(
  (program: Program, unit: FileUnit): readonly IndirectRegistration[] => {
    const constructions = unit.facts.calls.filter(({ construct }) => construct);
    const calls = [...new Set([...callsTo(program, unit, 'function'), ...constructions])];
    return [
      ...calls.flatMap((call) => throughCall(program, { unit, call }, 1).map((ref) => ({ by: call, span: call.calleeSpan, ref }))),
      ...unit.facts.classes
        .filter((one) => one.extends !== undefined && !one.abstract)
        .flatMap((by) => throughInstance(program, instanceOf(program, unit, by.id)).map((ref) => ({ by, span: by.nameSpan, ref }))),
    ];
  },
  { initial: [] },
);

/** Everything that leads to a registration, from the outermost call of a helper to the library call. */
export function registrantsOf(ref: CallRef): readonly Registrant[] {
  const calls: CallEvent[] = [];
  for (let frame = ref.frame; frame?.call !== undefined; frame = frame.caller) calls.unshift(frame.call);
  const receiver = ref.frame?.receiver;
  const creation = receiver?.is === 'instance' ? receiver.creation?.call : undefined;
  return [...calls, creation ?? [], subclassOf(ref) ?? [], ref.call].flat();
}

/** The class of `this`, if it inherits the code that registers. */
export function subclassOf({ unit, call, frame }: CallRef): ClassFacts | undefined {
  const receiver = frame?.receiver;
  if (receiver?.is !== 'instance') return undefined;
  const facts = receiver.unit.class(receiver.class);
  return facts && receiver.unit === unit && contains(facts.span, call.span) ? undefined : facts;
}

function registrationsIn(program: Program, unit: FileUnit): readonly CallEvent[] {
  return operationsIn(program, unit, 'handler')
    .filter(
      ({
        callee: {
          operation: { entry, runs },
        },
      }) => (entry === 'job' || entry === 'message') && runs !== 'decorated',
    )
    .map(({ call }) => call);
}

function throughCall(program: Program, ref: CallRef, depth: number): readonly CallRef[] {
  const callee = calleeOf(program, ref);
  if ((callee.is !== 'function' && callee.is !== 'class') || functionsPassed(program, ref).length === 0) return [];
  if (callee.is === 'class') return throughInstance(program, instanceOf(program, callee.value.unit, callee.value.class, ref));
  const { unit, function: id } = callee.fn;
  const frame = program.frame(callee.fn, ref);
  const own = registrationsIn(program, unit)
    .filter((call) => call.function === id)
    .map((call) => ({ unit, call, frame }));
  if (own.length > 0 || depth >= limits.messaging.registrationHelpers) return own;
  return unit
    .callsIn(id)
    .filter((call) => call.arguments.some(({ value }) => unit.value(rootOf(unit.facts, value))?.kind === 'parameter'))
    .flatMap((call) => throughCall(program, { unit, call, frame }, depth + 1));
}

/** The functions that a call passes as arguments, or as properties of an object literal argument. */
export function functionsPassed(program: Program, { unit, call, frame }: CallRef): readonly FunctionValue[] {
  return call.arguments
    .flatMap(({ value: id }) => {
      const value = unit.value(id);
      return value?.kind === 'object' ? value.members.flatMap((member) => (member.kind === 'property' ? [member.value] : [])) : [id];
    })
    .filter((id) => !PRIMITIVE_KINDS.has(unit.value(id)?.kind))
    .map((id) => program.evaluate({ unit, id, frame }))
    .filter((value) => value.is === 'function');
}

/** The registrations in the base classes of an instance and, where its construction is known, in its own class. */
function throughInstance(program: Program, receiver: InstanceValue): readonly CallRef[] {
  return [...lineage(program, receiver)].slice(receiver.creation === undefined ? 1 : 0).flatMap(([{ unit, creation }, facts]) => {
    return registrationsIn(program, unit)
      .filter(({ span }) => contains(facts.span, span))
      .map((call) => {
        const fn: FunctionValue = { is: 'function', unit, function: call.function, receiver };
        const frame = call.function === facts.constructor_ && creation !== undefined ? program.frame(fn, creation) : outermostFrame(fn);
        return { unit, call, frame };
      });
  });
}

/** `@Processor('mails') class Mails extends BaseProcessor`: the `process` method that the class has or inherits. */
export function processMethodsOf(program: Program, { unit, call }: CallRef): readonly FunctionValue[] {
  return unit.facts.classes
    .filter(({ decorators }) => decorators.includes(call.result))
    .flatMap(({ id }) => {
      const method = program.property(instanceOf(program, unit, id), 'process');
      return method.is === 'function' ? [withReceiver(method)] : [];
    });
}

/** Gives an inherited method a frame in which `this` is the subclass. Any other function is returned unchanged. */
export function withReceiver(fn: FunctionValue): FunctionValue {
  const { receiver } = fn;
  const isInherited = receiver?.is === 'instance' && (receiver.unit !== fn.unit || receiver.class !== factsOf(fn)?.class);
  return isInherited && fn.frame === undefined ? { ...fn, frame: outermostFrame(fn) } : fn;
}
