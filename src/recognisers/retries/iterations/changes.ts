/**
 * Determines how a variable, field or parameter changes from one iteration to the next: `attempt++`, `delay *= 2`, `retry(n - 1)`.
 * It finds the values that are assigned or passed to it, and `updates.ts` compares each with the previous value.
 */
import { passedArgument } from '../../../link/dataflow/index.ts';
import { contains, isLiteral, rootOf, sameValue, variableReadBy } from '../../../link/ir/index.ts';
import type { BindingId, CallId, FileUnit, ObjectMember, Value, ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { asPropertyRead, type Expression } from '../conditions/expressions.ts';
import { conditionalDefaultAt } from './conditional-defaults.ts';
import { isRepeated, nextArgument, type Iteration } from './iteration.ts';
import { isFieldResetBeforeAttempt, resetsBeforeAttempt } from './resets.ts';
import { classifyUpdate, fastestChange, type Change } from './updates.ts';

const INCREMENT: Change = { kind: 'added', step: 1 };

/** Undefined if the value stays the same, or is replaced by one that does not depend on it. */
export function changeOf(program: Program, ref: Ref, iteration: Iteration): Change | undefined {
  const value = ref.unit.value(ref.id);
  switch (value?.kind) {
    case 'merge':
    case 'variable':
      return variableChange(program, ref, value.binding, iteration) ?? changeBehindFallback(program, ref, iteration);
    case 'member':
      if (iteration.unit === ref.unit && isFieldResetBeforeAttempt(iteration, value)) return undefined;
      return optionChange(program, ref, value, iteration) ?? fieldChange(program, ref.unit, value);
    case 'parameter': {
      const argument = passedArgument(ref);
      return parameterChange(program, ref.unit, value, iteration) ?? (argument && changeOf(program, argument, iteration));
    }
    case 'result':
      return isScheduleIndex(ref.unit, value.call, iteration) ? INCREMENT : undefined;
    default:
      return changeBehindFallback(program, ref, iteration);
  }
}

function changeBehindFallback(program: Program, ref: Ref, iteration: Iteration): Change | undefined {
  const inner = withoutFallback(ref.unit, ref.id);
  return inner === undefined ? undefined : changeOf(program, { ...ref, id: inner }, iteration);
}

/** `attempt` in `attempt = 0` (a default), `attempt || 1` and `attempt ?? initial()`. The fallback applies only to the first call. */
function withoutFallback(unit: FileUnit, id: ValueId): ValueId | undefined {
  const value = unit.value(id);
  if (value?.kind === 'default') return value.value;
  if (value?.kind !== 'choice' || value.operator === '?:') return conditionalDefaultAt(unit, id)?.value;
  const [primary, fallback] = value.options;
  return value.operator === '??' || (value.operator === '||' && unit.value(fallback)?.kind === 'constant') ? primary : undefined;
}

/** Matches `attempt += 1` in the repeated code. A variable that is declared inside the loop starts afresh in each iteration. */
function variableChange(program: Program, ref: Ref, binding: BindingId, iteration: Iteration): Change | undefined {
  const [declaration, ...assignments] = ref.unit.binding(binding)?.writes ?? [];
  if (declaration === undefined || assignments.length === 0) return undefined;
  if (iteration.unit === ref.unit && iteration.body !== undefined && contains(iteration.body, declaration.span)) return undefined;
  if (iteration.unit === ref.unit && assignments.some((write) => resetsBeforeAttempt(iteration, write))) return undefined;
  if (isResetParameter(ref.unit, binding)) return changeOf(program, { ...ref, id: declaration.value }, iteration);
  const isPrevious = (id: ValueId): boolean => variableReadBy(ref.unit, id) === binding;
  return fastestChange(repeatedAssignments(ref.unit, binding, iteration).map((id) => classifyUpdate(program, { ...ref, id }, isPrevious)));
}

/** `attempt` in `follow(attempt) { socket.onopen = () => { attempt = 0; }; … }`: between successes it is what the caller passed. */
function isResetParameter(unit: FileUnit, binding: BindingId): boolean {
  const { kind, function: owner, writes = [] } = unit.binding(binding) ?? {};
  // In the function itself, any other constant may be a default: `if (!left) left = 3`.
  const isReset = ({ value, function: id }: (typeof writes)[number]): boolean =>
    id === owner ? isLiteral(unit, value, 0) : unit.value(value)?.kind === 'constant';
  return kind === 'parameter' && writes.slice(1).every(isReset);
}

function repeatedAssignments(unit: FileUnit, binding: BindingId, iteration: Iteration): readonly ValueId[] {
  const writes = unit.binding(binding)?.writes ?? [];
  return writes.filter(({ span }) => iteration.unit !== unit || isRepeated(iteration, span)).map(({ value }) => value);
}

/** Matches `this.attempts++`, `state.delay *= 2` and `remaining[url]--` anywhere in the file. */
function fieldChange(program: Program, unit: FileUnit, field: Expression<'member'>): Change | undefined {
  const isPrevious = (id: ValueId): boolean => {
    const read = unit.value(id);
    return read?.kind === 'member' && isSameKey(unit, read.property, field.property) && isSameObject(unit, read.object, field.object);
  };
  return fastestChange(fieldAssignments(unit, field).map((id) => classifyUpdate(program, { unit, id }, isPrevious)));
}

function fieldAssignments(unit: FileUnit, { object, property }: Expression<'member'>): readonly ValueId[] {
  const owner = unit.value(object);
  if (owner?.kind === 'this' && owner.class !== undefined) {
    return (
      unit
        .class(owner.class)
        ?.fields.find(({ name }) => name === property)
        ?.writes.map(({ value }) => value) ?? []
    );
  }
  const writesToObject = [...unit.index.memberWrites].flatMap(([id, writes]) => (isSameObject(unit, id, object) ? writes : []));
  return writesToObject.filter((write) => isSameKey(unit, write.property, property)).flatMap(({ event }) => event.value ?? []);
}

function isSameKey(unit: FileUnit, a: string | ValueId, b: string | ValueId): boolean {
  return a === b || (typeof a === 'number' && typeof b === 'number' && sameValue(unit, a, b));
}

/** Unlike `sameValue`, this equates all reads of one variable, and distinguishes the `this` of different classes. */
export function isSameObject(unit: FileUnit, a: ValueId, b: ValueId): boolean {
  if (a === b) return true;
  const [first, second] = [unit.value(a), unit.value(b)];
  if (first?.kind === 'this') return second?.kind === 'this' && first.class === second.class;
  if (first?.kind === 'member' && second?.kind === 'member') {
    return first.property === second.property && isSameObject(unit, first.object, second.object);
  }
  return variableReadBy(unit, a) !== undefined && variableReadBy(unit, a) === variableReadBy(unit, b);
}

type Parameter = Expression<'parameter'>;

/** Matches `function load(attempt) { … load(attempt + 1) }`, and the attempt number that a library passes to a callback. */
export function parameterChange(program: Program, unit: FileUnit, parameter: Parameter, iteration: Iteration): Change | undefined {
  const next = nextArgument(iteration, unit, parameter);
  if (next === undefined) return undefined;
  if (next === 'counter') return INCREMENT;
  const update = skipForwarding(next, iteration);
  return classifyUpdate(program, update, (id) => isForwardedFrom({ unit: update.unit, id }, parameter, iteration));
}

/** If `schedule(n)` calls `load(n)` and `load(m)` calls `schedule(m + 1)`, then `m` is the previous `n`. */
function isForwardedFrom({ unit, id }: Ref, parameter: Parameter, iteration: Iteration, seen = new Set<Ref>()): boolean {
  if (readsParameter(unit, id, parameter)) return true;
  const value = unit.value(withoutFallback(unit, id) ?? id);
  // Another parameter of the same function gets its argument only in the next iteration.
  if (value?.kind !== 'parameter' || value.function === parameter.function) return false;
  const passed = nextArgument(iteration, unit, value);
  if (passed === undefined || passed === 'counter' || seen.has(passed)) return false;
  return isForwardedFrom(passed, parameter, iteration, seen.add(passed));
}

/** If `load(n)` calls `schedule(n + 1)` and `schedule(m)` calls `load(m)`, this follows the argument `m` back to `n + 1`. */
function skipForwarding(argument: Ref, iteration: Iteration, seen = new Set<Ref>()): Ref {
  const { unit, id } = argument;
  const value = unit.value(withoutFallback(unit, id) ?? id);
  if (value?.kind !== 'parameter' || seen.has(argument)) return argument;
  const earlier = nextArgument(iteration, unit, value);
  return earlier === undefined || earlier === 'counter' ? argument : skipForwarding(earlier, iteration, seen.add(argument));
}

function readsParameter(unit: FileUnit, id: ValueId, parameter: Parameter): boolean {
  const value = unit.value(id);
  const isReset = (value?.kind === 'variable' || value?.kind === 'merge') && isResetParameter(unit, value.binding);
  const inner = isReset ? unit.binding(value.binding)?.writes[0]?.value : withoutFallback(unit, id);
  if (inner !== undefined) return readsParameter(unit, inner, parameter);
  return value?.kind === 'parameter' && value.function === parameter.function && value.index === parameter.index;
}

/** Matches `function load({ attempt }) { … load({ attempt: attempt + 1 }) }`. */
function optionChange(program: Program, ref: Ref, option: Expression<'member'>, iteration: Iteration): Change | undefined {
  const parameter = parameterHolding(ref.unit, option);
  const next = optionInNextCall(ref, option, iteration);
  if (parameter === undefined || next === undefined) return undefined;
  const { unit } = next;
  return classifyUpdate(program, next, (id) => {
    const read = unit.value(rootOf(unit.facts, withoutFallback(unit, id) ?? id, ['default']));
    return read?.kind === 'member' && read.property === option.property && readsParameter(unit, sourceObject(unit, read), parameter);
  });
}

/** Given `options.attempt`, the value of `attempt` in the object literal that the recursive call passes as `options`. */
export function optionInNextCall({ unit }: Ref, option: Expression<'member'>, iteration: Iteration): Ref | undefined {
  const parameter = parameterHolding(unit, option);
  const next = parameter && nextArgument(iteration, unit, parameter);
  if (next === undefined || next === 'counter') return undefined;
  const member = lastMemberSetting(next.unit.value(next.id), option.property);
  return member?.kind === 'property' ? { ...next, id: member.value } : undefined;
}

/** The parameter from which an option is read. It may have a default, as in `({ attempt } = {})`. */
function parameterHolding(unit: FileUnit, option: Expression<'member'>): Parameter | undefined {
  const object = unit.value(rootOf(unit.facts, sourceObject(unit, option), ['default']));
  return object?.kind === 'parameter' ? object : undefined;
}

/** `options` in both `options.delay` and `{ delay: 500, ...options }.delay`. */
function sourceObject(unit: FileUnit, { object, property }: Expression<'member'>): ValueId {
  const member = lastMemberSetting(unit.value(object), property);
  return member?.kind === 'spread' ? member.value : object;
}

function lastMemberSetting(literal: Value | undefined, property: string | ValueId): ObjectMember | undefined {
  if (literal?.kind !== 'object') return undefined;
  return literal.members.findLast((member) => member.kind === 'spread' || (member.kind === 'property' && member.key === property));
}

/** Matches `DELAYS.indexOf(delay)` when each iteration assigns `delay = DELAYS[index + 1]`. The index then acts as a counter. */
export function isScheduleIndex(unit: FileUnit, id: CallId, iteration: Iteration): boolean {
  const method = asPropertyRead(unit, unit.call(id)?.callee);
  const delay = variableReadBy(unit, unit.call(id)?.arguments[0]?.value);
  if (method?.property !== 'indexOf' || delay === undefined) return false;
  return repeatedAssignments(unit, delay, iteration).some((assigned) => {
    const element = unit.value(assigned);
    if (element?.kind !== 'member' || typeof element.property === 'string') return false;
    const index = unit.value(element.property);
    const step = index?.kind === 'binary' && index.operator === '+' ? unit.value(index.right) : undefined;
    return step?.kind === 'constant' && step.value === 1 && sameValue(unit, element.object, method.object);
  });
}
