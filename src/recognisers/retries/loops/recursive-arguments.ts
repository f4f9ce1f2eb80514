/** Decides whether a recursive call passes on the same value, a counter or a different value for a parameter. */
import { CREDENTIAL_OPTION, ITERATION_STATE } from '../../../link/heuristics/index.ts';
import { callsWithin, methodCalls, rootOf } from '../../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, FunctionId, Value, ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { sourceCallsOf } from '../attempts/retried-calls.ts';
import type { Expression } from '../conditions/expressions.ts';
import { changeOf, optionInNextCall } from '../iterations/changes.ts';
import { parameterKey } from '../iterations/iteration.ts';
import type { RepeatedCode, Sameness } from './same-operation.ts';

const MUTATING_METHODS = ['add', 'push', 'delete', 'set'];
const COMPUTED_KINDS: ReadonlySet<Value['kind']> = new Set(['member', 'result', 'element', 'template', 'awaited', 'caught']);

export function parameterSameness(
  program: Program,
  { unit, iteration }: RepeatedCode,
  id: ValueId,
  parameter: Expression<'parameter'>,
): Sameness {
  const nextArgument = iteration.parameters.get(parameterKey(unit, parameter.function, parameter.index));
  // Without an argument expression for the next iteration, there is nothing to compare.
  if (nextArgument === undefined || nextArgument === 'counter') return 'same';
  if (isMutated(unit, parameter)) return 'differs';
  const isStepped = changeOf(program, { unit, id }, iteration) !== undefined;
  if (!isStepped) return isDifferentValue(nextArgument, parameter) ? 'differs' : 'same';
  // Only the name distinguishes `load(attempt + 1)` from `listen(port + 1)`. A destructured parameter has no name.
  const name = unit.function(parameter.function)?.parameters[parameter.index]?.name;
  return name === undefined || ITERATION_STATE.test(name) ? 'counter' : 'differs';
}

/**
 * After `load({ index: args.index + 1, rows: args.rows.slice(1) })`, `args.index` is a counter and `args.rows` differs.
 * Returns undefined for any other property.
 */
export function parameterPropertySameness(
  program: Program,
  code: RepeatedCode,
  id: ValueId,
  access: Expression<'member'>,
): Sameness | undefined {
  const { unit, iteration } = code;
  const next = optionInNextCall({ unit, id }, access, iteration);
  if (next === undefined) return undefined;
  if (isCounterStep(next.unit, next.id) || changeOf(program, { unit, id }, iteration) !== undefined) return 'counter';
  return next.unit.value(next.id)?.kind === 'result' ? 'differs' : undefined;
}

/** `load(retries - 1).then(resolve)` in a callback of the retried call belongs to the next attempt. */
export function startsNextAttempt({ unit, iteration }: RepeatedCode, call: CallEvent): boolean {
  const steps = [...iteration.parameters.values()].flatMap((next) => (next !== 'counter' && isCounterStep(unit, next.id) ? [next.id] : []));
  return steps.length > 0 && sourceCallsOf(unit, call.result).some((source) => source.arguments.some(({ value }) => steps.includes(value)));
}

/** Matches the callback in `sources.find((source) => !skipped.has(source))`, where each attempt adds to `skipped`. */
export function readsMutatedParameter({ unit, iteration }: RepeatedCode, callback: FunctionId): boolean {
  return callsWithin(unit, callback)
    .flatMap((call) => asParameter(unit, unit.receiverId(call)) ?? [])
    .some((parameter) => iteration.parameters.has(parameterKey(unit, parameter.function, parameter.index)) && isMutated(unit, parameter));
}

/** After `skipped.add(source)`, the next call receives the same object with different contents. */
function isMutated(unit: FileUnit, parameter: Expression<'parameter'>): boolean {
  return MUTATING_METHODS.flatMap((name) => methodCalls(unit, name)).some(({ object }) => {
    const receiver = asParameter(unit, object);
    return receiver?.function === parameter.function && receiver.index === parameter.index;
  });
}

/** The parameter that the value reads, with or without a default. */
function asParameter(unit: FileUnit, id: ValueId | undefined): Expression<'parameter'> | undefined {
  const value = unit.value(id);
  const withoutDefault = value?.kind === 'default' ? unit.value(value.value) : value;
  return withoutDefault?.kind === 'parameter' ? withoutDefault : undefined;
}

/** Matches arguments such as `rest.slice(1)`, `node.next`, `{ filter: { id } }`, or another parameter of the function. */
function isDifferentValue({ unit, id }: Ref, parameter: Expression<'parameter'>): boolean {
  const value = unit.value(rootOf(unit.facts, id, ['default']));
  if (value === undefined) return false;
  if (value.kind === 'parameter') return value.function === parameter.function && value.index !== parameter.index;
  if (value.kind === 'variable') return isReplacedInCallback(unit, value.binding);
  if (value.kind !== 'object') return COMPUTED_KINDS.has(value.kind);
  return value.members.some(
    (member) => member.kind === 'property' && !CREDENTIAL_OPTION.test(member.key) && isNewObject(unit, member.value),
  );
}

/** A non-empty object literal that spreads nothing. */
function isNewObject(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  return value?.kind === 'object' && value.members.length > 0 && value.members.every(({ kind }) => kind !== 'spread');
}

/** Matches arithmetic with a numeric constant, such as `attempt + 1`. */
export function isCounterStep(unit: FileUnit, id: ValueId): boolean {
  const value = unit.value(id);
  const right = value?.kind === 'binary' ? unit.value(value.right) : undefined;
  return right?.kind === 'constant' && typeof right.value === 'number';
}

/** Matches the parameter `url` in `.catch(() => { url = toHttps(url); return load(url); })`. */
export function isReplacedInCallback(unit: FileUnit, variable: BindingId): boolean {
  const binding = unit.binding(variable);
  return (
    binding?.kind === 'parameter' &&
    binding.writes.some((write) => write.function !== binding.function && /^(result|template)$/.test(unit.value(write.value)?.kind ?? ''))
  );
}
