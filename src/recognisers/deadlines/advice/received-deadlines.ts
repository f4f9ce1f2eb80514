/** Finds the abort signals and timeouts that a function receives from its caller, by parameter name, type annotation and use. */
import { callContexts } from '../../../catalog/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { DEADLINE_INSTANT, REMAINING_BUDGET, SIGNAL_PARAMETER, SIGNAL_WORD, TIMEOUT_PARAMETER } from '../../../link/heuristics/index.ts';
import { append } from '../../../link/ir/index.ts';
import type { FileUnit, FunctionFacts, InterfaceFacts, ParameterFacts, Span, TypeFacts, ValueId } from '../../../link/ir/index.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import { exportNamed, typedValue, type Program } from '../../../link/values/index.ts';

export interface ReceivedDeadline {
  /** `signal`, `options.signal`. */
  readonly name: string;
  readonly kind: 'signal' | 'time';
  /** The position of the parameter. */
  readonly parameter: number;
  /** `signal` for `options.signal`. Absent if the parameter itself is the deadline. */
  readonly member?: string;
  /** The parameter, and each read of `member` from it. */
  readonly values: readonly ValueId[];
  readonly span: Span;
  readonly hasDefault: boolean;
}

/** A parameter whose name starts with an underscore is unused on purpose, and is skipped. */
export function receivedDeadlines(program: Program, unit: FileUnit, fn: FunctionFacts): readonly ReceivedDeadline[] {
  if (fn.kind === 'module' || fn.kind === 'constructor' || fn.kind === 'getter' || fn.kind === 'setter') return [];
  return fn.parameters.flatMap((parameter, index) => {
    const { name, type, value, initialiser, rest } = parameter;
    const span = unit.value(value)?.span;
    if (rest || span === undefined || name?.startsWith('_') === true) return [];
    const declared = annotatedMembers(program, unit, parameter);
    const inferred = inferredMembers(unit, parameter).filter(({ member }) => !declared.some((other) => other.member === member));
    const members = [...declared, ...inferred].map(({ member, kind, isMethod }): ReceivedDeadline => {
      const path = name === undefined ? member : `${name}.${member}`;
      const values = [value, ...readsOf(unit, value, member)];
      return { name: isMethod === true ? `${path}()` : path, kind, parameter: index, member, values, span, hasDefault: false };
    });
    if (name === undefined) return members;
    const kind = deadlineKindOf(unit, name, type);
    return kind === undefined
      ? members
      : [{ name, kind, parameter: index, values: [value], span, hasDefault: initialiser !== undefined }, ...members];
  });
}

/** Whether the received deadline may be a point in time, which cannot be passed where a duration is expected. */
export function mayBeInstant({ name, member = name }: ReceivedDeadline): boolean {
  return DEADLINE_INSTANT.test(member) || callContexts.some((context) => context.form === 'absolute' && context.member === member);
}

interface DeadlineMember {
  readonly member: string;
  readonly kind: ReceivedDeadline['kind'];
  readonly isMethod?: boolean;
}

/** `options: { signal?: AbortSignal; timeout?: number }` */
function annotatedMembers(program: Program, unit: FileUnit, { type, value }: ParameterFacts): readonly DeadlineMember[] {
  return declaredMembers(program, unit, type).flatMap((declared) => {
    const kind = declared.type && deadlineKindOf(declared.unit, declared.name, declared.type);
    // A `timeout` member that the function never reads may be about something else.
    const isUnreadTime = kind === 'time' && readsOf(unit, value, declared.name).length === 0;
    return kind === undefined || isUnreadTime ? [] : [{ member: declared.name, kind }];
  });
}

/** A member of a framework's context, such as `context.getRemainingTimeInMillis()`, or any member that is used like an `AbortSignal`. */
function inferredMembers(unit: FileUnit, { name, type, value }: ParameterFacts): readonly DeadlineMember[] {
  const context = callContexts.find(({ packages, types, member, form }) => {
    // A time getter is recognised by its name alone. `signal` is a common name, so it needs the context's type.
    if (form !== 'signal' && readsOf(unit, value, member).length > 0) return true;
    // A destructured parameter has no name to call the getter on.
    if (name === undefined && form !== 'signal') return false;
    const isContextType = (id: ValueId): boolean => packages.some((source) => types.includes(exportNamed(unit, id, source) ?? ''));
    return type?.array === false && type.references.some(isContextType);
  });
  if (context?.form === 'signal') return [{ member: context.member, kind: 'signal' }];
  if (context !== undefined) return [{ member: context.member, kind: 'time', isMethod: true }];
  const { reads, signals } = parameterReads(unit);
  const signal = reads.get(value)?.find(({ id }) => signals.has(id));
  return signal === undefined ? [] : [{ member: signal.member, kind: 'signal' }];
}

function deadlineKindOf(unit: FileUnit, name: string, type: TypeFacts | undefined): ReceivedDeadline['kind'] | undefined {
  // An untyped `abort` may be a callback or a flag.
  if (type === undefined ? SIGNAL_PARAMETER.test(name) && name !== 'abort' : isSignalType(unit, type)) return 'signal';
  const isTime = TIMEOUT_PARAMETER.test(name) || REMAINING_BUDGET.test(name);
  return isTime && (type === undefined || /^number\b/.test(type.text)) ? 'time' : undefined;
}

function isSignalType(unit: FileUnit, { references, array }: TypeFacts): boolean {
  return (
    !array &&
    references.some((id) => {
      const named = unit.value(id);
      return named?.kind === 'global' && named.name === 'AbortSignal';
    })
  );
}

interface DeclaredMember {
  readonly unit: FileUnit;
  readonly name: string;
  readonly type: TypeFacts | undefined;
}

/** The members of an inline type, or of a project interface and the interfaces that it extends. */
function declaredMembers(program: Program, unit: FileUnit, type: TypeFacts | undefined): readonly DeclaredMember[] {
  if (type === undefined || type.array) return [];
  if (type.members.length > 0) return type.members.map(({ name, type: memberType }) => ({ unit, name, type: memberType }));
  const interfaces = interfaceOf(program, unit, type);
  if (interfaces.length === 0) return [];
  const { visited } = search(interfaces, {
    key: ({ facts }) => facts,
    // Base types are skipped if the type has no members (it may be a union), or if they are generic (`Omit<…>` may remove the signal).
    next: ({ unit: declaringUnit, facts }) =>
      facts.extends
        .filter((base) => facts.members.length > 0 && base.arguments.length === 0)
        .flatMap((base) => interfaceOf(program, declaringUnit, base)),
  });
  return visited.flatMap(({ unit: declaringUnit, facts }) =>
    facts.members.map(({ name, type: memberType }) => ({ unit: declaringUnit, name, type: memberType })),
  );
}

function interfaceOf(program: Program, unit: FileUnit, type: TypeFacts): readonly { unit: FileUnit; facts: InterfaceFacts }[] {
  const typed = typedValue(program, unit, type);
  if (typed?.is !== 'interface') return [];
  const facts = typed.unit.facts.interfaces.find(({ name }) => name === typed.name);
  return facts === undefined ? [] : [{ unit: typed.unit, facts }];
}

function readsOf(unit: FileUnit, parameter: ValueId, member: string): readonly ValueId[] {
  return (parameterReads(unit).reads.get(parameter) ?? []).filter((read) => read.member === member).map(({ id }) => id);
}

interface MemberRead {
  readonly id: ValueId;
  readonly member: string;
}

interface ParameterReads {
  /** The member reads of each parameter, keyed by the parameter's value id. */
  readonly reads: ReadonlyMap<ValueId, readonly MemberRead[]>;
  /** Values that are used as an `AbortSignal`. */
  readonly signals: ReadonlySet<ValueId>;
}

const parameterReads = defineLocalQuery((unit: FileUnit): ParameterReads => {
  const reads = new Map<ValueId, MemberRead[]>();
  const signals = new Set<ValueId>();
  unit.facts.values.forEach((value, id) => {
    if (value.kind !== 'member' || typeof value.property !== 'string') return;
    const { object, property: member } = value;
    // An HTTP request has `aborted` too.
    const isChecked = member === 'aborted' && SIGNAL_WORD.test(unit.identifier(object) ?? '');
    if (isChecked || member === 'throwIfAborted') signals.add(object);
    if (unit.value(object)?.kind === 'parameter') append(reads, object, { id, member });
  });
  return { reads, signals };
});
