/** Reads the name of a topic, pattern or RPC service so that both ends spell it alike. */
import { callersOf, factsOf, functionOf } from '../../link/callgraph/index.ts';
import { VARIABLE_NAME } from '../../link/heuristics/index.ts';
import type { Contract } from '../../link/index.ts';
import { literalMembers, locate } from '../../link/ir/index.ts';
import { limits } from '../../link/query/index.ts';
import { argument, callees, possibleValuesOf, textOf } from '../../link/values/index.ts';
import type { Abstract, CallRef, Frame, FunctionValue, Program, Ref } from '../../link/values/index.ts';

/** `'created'`, `{ cmd: 'sum' }`, `Subjects.Created` of an installed package, `config.get('TOPIC_NAME')`, or a list of them. */
export function namesAt(program: Program, ref: Ref | 'spread' | undefined): readonly string[] {
  if (ref === undefined || ref === 'spread') return [];
  const value = program.evaluate(ref);
  const names = possibleValuesOf(value.is === 'element' ? program.evaluate(value.of) : value).flatMap((one) => namesOf(program, one));
  if (names.length > 0) return names;
  // `new Worker(queue.name)` with `new Queue('mail')`.
  const written = ref.unit.value(ref.id);
  if (written?.kind === 'member' && written.property === 'name') {
    return possibleValuesOf(program.evaluate({ ...ref, id: written.object })).flatMap((owner) => {
      const given = owner.is === 'library' && owner.creation !== undefined ? argument(program, owner.creation, 0) : undefined;
      return given === undefined ? [] : scalarName(given);
    });
  }
  const key = textOf(ref.unit.argument(ref.unit.callOf(ref.id), 0)) ?? ref.unit.identifier(ref.id) ?? '';
  return VARIABLE_NAME.test(key) && value.is !== 'parameter' ? [`$${key}`] : [];
}

function namesOf(program: Program, value: Abstract): readonly string[] {
  if (value.is !== 'object' && value.is !== 'array') return scalarName(value);
  const written = value.ref.unit.value(value.ref.id);
  const at = (id: number): readonly string[] => scalarName(program.evaluate({ ...value.ref, id }));
  if (written?.kind === 'array') return written.elements.flatMap((element) => at(element.value));
  const members = literalMembers(value.ref.unit, value.ref.id);
  const pairs = members.flatMap((member) => (member.kind === 'property' ? at(member.value).map((name) => `${member.key}:${name}`) : []));
  return pairs.length > 0 && pairs.length === members.length ? [`{${pairs.sort().join(' ')}}`] : [];
}

function scalarName(value: Abstract): readonly string[] {
  if (value.is === 'constant') return [String(value.value)];
  if (value.is === 'environment') return [`$${value.name}`];
  return value.is === 'external' && value.path.length > 0 ? [value.path.join('.')] : [];
}

export type ContractTerms = Omit<Contract, 'location' | 'callers'>;

/** What a call says when it is reached through these callers, innermost first. */
interface Reading {
  readonly terms: ContractTerms;
  readonly callers: readonly CallRef[];
}

type Reader = (seen: CallRef) => readonly ContractTerms[];

/** The contracts of a call, with the names that the callers of its wrappers supply. */
export function throughWrappers(program: Program, ref: CallRef, read: Reader): readonly Contract[] {
  return readingsOf(program, ref, read).map((reading) => contractOf(ref, reading));
}

export function contractOf(ref: CallRef, { terms, callers }: Reading): Contract {
  return { ...terms, location: locate(ref.unit, ref.call.span), callers: callers.map(({ unit, call }) => locate(unit, call.span)) };
}

/** Reads a call, and where a name is unresolved, reads it again from each caller of the wrapper around it. */
export function readingsOf(program: Program, ref: CallRef, read: Reader): readonly Reading[] {
  const isResolved = ({ terms: { kind, name, key } }: Reading): boolean => name !== undefined && (kind !== 'exchange' || key !== undefined);
  function from(callers: readonly CallRef[]): readonly Reading[] {
    const frame = callers.reduceRight<Frame | undefined>(
      (outer, caller, index) => enter(program, wrapperOf(callers[index - 1] ?? ref), { ...caller, frame: outer }),
      undefined,
    );
    const own = read({ ...ref, frame }).map((terms) => ({ terms, callers }));
    if (own.every(isResolved) || callers.length >= limits.topology.contractWrappers) return own;
    const outer = callersOf(program, wrapperOf(callers.at(-1) ?? ref)).flatMap((caller) => from([...callers, caller]));
    return outer.some(({ terms }) => terms.name !== undefined) ? outer : own;
  }
  return from([]);
}

/** The frame keeps the receiver, so that `this.topic` in a base class is that of the calling subclass. */
function enter(program: Program, wrapper: FunctionValue, caller: CallRef): Frame | undefined {
  const called = callees(program, caller).flatMap((callee) => (callee.is === 'function' ? [callee.fn] : []));
  return program.frame(called.find((fn) => factsOf(fn) === factsOf(wrapper)) ?? wrapper, caller);
}

/** The function around a call. A callback reads the parameters of the function that it is written in. */
export function wrapperOf({ unit, call }: CallRef): FunctionValue {
  const host = unit.passedTo(call.function)?.call;
  return host !== undefined && host.function < call.function ? wrapperOf({ unit, call: host }) : functionOf({ unit, call });
}
