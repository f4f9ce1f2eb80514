/**
 * Decides whether every iteration performs the same operation, by tracing the receivers and arguments of its calls.
 * Code that moves on to another item, page or provider is not a retry.
 */
import { callsBehind as callsFlowingInto, flowsFrom } from '../../../link/dataflow/index.ts';
import { CREDENTIAL_OPTION, PER_ATTEMPT_OPTION, PER_OPERATION_KEY, ROW_ID_KEY } from '../../../link/heuristics/index.ts';
import { argumentIds, callsWithin, contains, functionArguments, rootOf, variableReadBy } from '../../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, LoopRegion, ObjectMember, ValueId } from '../../../link/ir/index.ts';
import { exceeds } from '../../../link/query/index.ts';
import { callees, type Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { mayBeRandom } from '../../../models/side-effects/index.ts';
import type { Expression } from '../conditions/expressions.ts';
import { changeOf } from '../iterations/changes.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { isOperation } from './call-facts.ts';
import {
  assignedInEveryIteration,
  changesOnlyOnExit,
  growsInLoop,
  hasAdvancingIndex,
  isAdvancedAfterFailure,
  isCollectionPerIteration,
  isReplacedAfterFailure,
  storesLoopElement,
} from './changing-variables.ts';
import { sendsNextItem } from './next-item.ts';
import { entriesTriedInTurn } from './next-target.ts';
import {
  isReplacedInCallback,
  parameterPropertySameness,
  parameterSameness,
  readsMutatedParameter,
  startsNextAttempt,
} from './recursive-arguments.ts';

/** A loop, or a recursive function. */
export interface RepeatedCode {
  readonly unit: FileUnit;
  readonly iteration: Iteration;
  /** The loop. It is absent for recursion. */
  readonly region?: LoopRegion;
  /** Variables that are already known to keep their value after a failure. */
  readonly stableVariables?: ReadonlySet<BindingId>;
  /** The next credential of a list counts as a change. A refreshed one never does. */
  readonly comparesCredentials?: true;
}

/** `send(order)` is 'same', `send(order, n)` is 'counter' (only the iteration number changes), and `send(orders[n])` 'differs'. */
export type Sameness = 'same' | 'counter' | 'differs';

/** Gives the sameness of an operand. */
type Classify = (id: ValueId) => Sameness;

/** Methods that return another element at each call. */
export const CONSUMING_METHODS: ReadonlySet<unknown> = new Set(['shift', 'pop', 'next', 'dequeue', 'splice', 'take']);

export function operationSameness(program: Program, code: RepeatedCode, calls: readonly CallEvent[]): Sameness {
  if (calls.some((call) => sendsNextItem(program, code, call))) return 'differs';
  const inputs = calls
    .flatMap((call) => [call, ...operationCallsInCallbacks(program, code.unit, call).filter((inner) => !startsNextAttempt(code, inner))])
    .flatMap((call) => [code.unit.receiverId(call) ?? call.callee, ...argumentIds(call)]);
  return combineSameness(inputs.map((input) => inputSameness(program, code, input)));
}

/** The real operation may be inside a callback: `transaction(() => insert(row))`, `limit(() => send(n))`, `new Promise(…)`. */
function operationCallsInCallbacks(program: Program, unit: FileUnit, outer: CallEvent): readonly CallEvent[] {
  const calls = functionArguments(unit, outer).flatMap((callback) => callsWithin(unit, callback));
  if (calls.length === 0 || outer.construct) return calls;
  if (isOperation(program, { unit, call: outer }, 'transaction')) {
    return calls.filter((call) => callees(program, { unit, call }).some((callee) => callee.is === 'operation'));
  }
  return calls.filter((call) => reachOfCall(program, { unit, call }).locality !== 'local');
}

/** A value changes as much as its most changing part. */
function combineSameness(parts: readonly Sameness[]): Sameness {
  if (parts.includes('differs')) return 'differs';
  return parts.includes('counter') ? 'counter' : 'same';
}

/** A value that is selected or built from the counter is a different value: `hosts[n]`, `'/pages/' + n`, `urlOf(n)`. */
function derivedFrom(parts: readonly Sameness[]): Sameness {
  return combineSameness(parts) === 'same' ? 'same' : 'differs';
}

/** Classifies each operand once. An operand beyond the depth limit may differ, so it is no evidence of a retry. */
function inputSameness(program: Program, code: RepeatedCode, input: ValueId): Sameness {
  const cache = new Map<ValueId, Sameness>();
  const visit = (id: ValueId, depth: number): Sameness => {
    const cached = cache.get(id);
    if (cached !== undefined) return cached;
    if (exceeds(depth, 'retryPaths.argumentDepth')) return 'differs';
    cache.set(id, 'same'); // Ends the recursion if the value depends on itself.
    const result = valueSameness(program, code, id, (operand) => visit(operand, depth + 1));
    cache.set(id, result);
    return result;
  };
  return visit(input, 0);
}

function valueSameness(program: Program, code: RepeatedCode, id: ValueId, classify: Classify): Sameness {
  const { unit, region } = code;
  const value = unit.value(id);
  if (value === undefined) return 'same';
  switch (value.kind) {
    case 'element':
      // An element of the collection that this loop iterates over is new in each iteration.
      return region?.over === value.of || isCollectionPerIteration(code, value.of) ? 'differs' : classify(value.of);
    case 'merge':
    case 'variable':
      return variableSameness(program, code, id, value.binding) ?? combineSameness(branchValues(code, value).map(classify));
    case 'parameter':
      return parameterSameness(program, code, id, value);
    case 'member':
      if (hasAdvancingIndex(program, code, value)) return 'differs';
      return (
        parameterPropertySameness(program, code, id, value) ??
        combineSameness([classify(value.object), typeof value.property === 'string' ? 'same' : derivedFrom([classify(value.property)])])
      );
    case 'template':
      return derivedFrom(value.parts.map(classify));
    case 'binary': {
      if (isOffsetByCounter(unit, value, classify)) return 'differs';
      const sides = [value.left, value.right].map(classify);
      return isConcatenation(unit, id) ? derivedFrom(sides) : combineSameness(sides);
    }
    case 'unary':
      return classify(value.operand);
    case 'choice': {
      const options = combineSameness(value.options.map(classify));
      if (value.test === undefined || isRandomCondition(program, unit, value.test)) return options;
      return combineSameness([options, derivedFrom([classify(value.test)])]);
    }
    case 'awaited':
    case 'default':
      return classify(value.value);
    case 'object':
      if (storesLoopElement(code, id)) return 'differs';
      return combineSameness(value.members.flatMap((member) => decisiveParts(program, code, member)).map(classify));
    case 'array':
      return growsInLoop(code, id) ? 'differs' : combineSameness(value.elements.map((element) => classify(element.value)));
    case 'rest':
      return classify(value.of);
    case 'result':
      return resultSameness(program, code, id, classify);
    case 'function':
      return readsMutatedParameter(code, value.function) ? 'differs' : 'same';
    default:
      return 'same';
  }
}

/** Returns undefined if the variable carries no change from one iteration to the next. */
function variableSameness(program: Program, code: RepeatedCode, id: ValueId, variable: BindingId): Sameness | undefined {
  const { unit, region, iteration } = code;
  if (code.stableVariables?.has(variable) === true || (region !== undefined && changesOnlyOnExit(unit, region, variable))) return 'same';
  const change = changeOf(program, { unit, id }, iteration);
  if (change?.kind === 'added') return region !== undefined && isAdvancedAfterFailure(unit, region, variable) ? 'differs' : 'counter';
  const isReplaced = region === undefined ? isReplacedInCallback(unit, variable) : isReplacedAfterFailure(program, unit, region, variable);
  if (isReplaced) return 'differs';
  if (region !== undefined && assignedInEveryIteration(unit, region, variable).some((value) => takesNextElement(unit, value)))
    return 'differs';
  return change === undefined ? undefined : 'counter';
}

/** `mirrors.shift()`, `(await cursor.next()).value` */
function takesNextElement(unit: FileUnit, id: ValueId): boolean {
  const call = unit.callOf(rootOf(unit.facts, id, ['awaited', 'member']));
  return call !== undefined && CONSUMING_METHODS.has(unit.methodName(call));
}

/** The values that a variable may have after a branch. The merge at the loop head joins iterations, not branches. */
function branchValues({ region }: RepeatedCode, value: Expression<'merge' | 'variable'>): readonly ValueId[] {
  const isAtLoopHead = region?.span[0] === value.span[0] && region.span[1] === value.span[1];
  return value.kind === 'merge' && !isAtLoopHead ? value.values : [];
}

/** `queue.shift()` and `Math.random()` differ at each call. Any other result depends on the receiver and the arguments. */
function resultSameness(program: Program, { unit, region }: RepeatedCode, result: ValueId, classify: Classify): Sameness {
  const call = unit.callOf(result);
  if (call === undefined) return 'same';
  const callee = unit.callee(call);
  const isRepeated = region === undefined || contains([region.headSpan[0], region.span[1]], call.span);
  const consumes = callee?.kind === 'member' && CONSUMING_METHODS.has(callee.property) && !isFromCallbackParameter(unit, callee.object);
  if (isRepeated && (consumes || isOperation(program, { unit, call }, 'random'))) return 'differs';
  const byArguments = derivedFrom(call.arguments.map(({ value }) => classify(value)));
  if (callee?.kind !== 'member') return byArguments;
  // A computed method name, as in `tools[n]()`, counts as well as the receiver.
  return combineSameness([byArguments, classify(typeof callee.property === 'string' ? callee.object : call.callee)]);
}

/** `(error) => error.metadata.get('code').pop()` consumes a part of the response, not of the input. */
function isFromCallbackParameter(unit: FileUnit, id: ValueId): boolean {
  const root = unit.value(rootOf(unit.facts, id, ['member', 'receiver']));
  return root?.kind === 'parameter' && unit.function(root.function)?.name === undefined;
}

/** `Math.random() < 0.5 ? primary : replica` balances the load, and the request stays the same. */
function isRandomCondition(program: Program, unit: FileUnit, id: ValueId): boolean {
  return callsFlowingInto(unit, id, { edges: ['binary'] }).some((call) => isOperation(program, { unit, call }, 'random'));
}

/** `firstPort + n` is another port. In contrast, `n + 1` is still the counter and `timeout + 100 * n` is only a longer timeout. */
function isOffsetByCounter(unit: FileUnit, { operator, left, right }: Expression<'binary'>, classify: Classify): boolean {
  const isCounter = (id: ValueId): boolean => variableReadBy(unit, id) !== undefined && classify(id) === 'counter';
  const isBase = (id: ValueId): boolean => unit.value(id)?.kind !== 'constant' && classify(id) === 'same';
  return operator === '+' && ((isCounter(right) && isBase(left)) || (isCounter(left) && isBase(right)));
}

function isConcatenation(unit: FileUnit, id: ValueId): boolean {
  return flowsFrom(unit, id, {
    edges: ['binary'],
    barrier: (value) => value.kind === 'binary' && value.operator !== '+',
    matches: (value) => value.kind === 'template' || (value.kind === 'constant' && typeof value.value === 'string'),
  }).found;
}

/** What in a member of an object can make it another request. */
function decisiveParts(program: Program, code: RepeatedCode, member: ObjectMember): readonly ValueId[] {
  const { unit, region, comparesCredentials } = code;
  if (!('value' in member)) return [];
  if (!isIncidental(program, unit, member)) return [member.value];
  const isCredential = member.kind === 'property' && CREDENTIAL_OPTION.test(member.key);
  return comparesCredentials && isCredential && region !== undefined ? entriesTriedInTurn(unit, region, member.value) : [];
}

/** Properties that may change without making it another request: a credential, an idempotency key, `{ attempt: n }`, `{ id: uuid() }`. */
function isIncidental(program: Program, unit: FileUnit, member: ObjectMember): boolean {
  if (member.kind !== 'property') return false;
  if (CREDENTIAL_OPTION.test(member.key) || PER_ATTEMPT_OPTION.test(member.key) || PER_OPERATION_KEY.test(member.key)) return true;
  const generator = ROW_ID_KEY.test(member.key) ? unit.callOf(member.value) : undefined;
  return generator !== undefined && (generator.construct || mayBeRandom(program, { unit, id: member.value }));
}
