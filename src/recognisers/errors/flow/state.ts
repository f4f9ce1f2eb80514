/** Evaluates the expressions of one file on the assumption that a call has failed with an outage. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { ADDS_ELEMENT, EXPECTED_ERROR_CODE, OUTAGE_ERROR_CLASS } from '../../../link/heuristics/index.ts';
import {
  arrayElements,
  contains,
  CONTENTS,
  EXPRESSION,
  isAwaited,
  isNegation,
  literalProperties,
  nodesIn,
  not,
  rootOf,
} from '../../../link/ir/index.ts';
import type { BindingId, Block, CallEvent, Edges, FileUnit, Span, Value, ValueId } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { isImportedBaseError } from '../../../models/libraries/index.ts';
import { completionOf, EMPTY_LIST, ERROR, fieldOf, isPending, join, UNDEFINED, UNKNOWN, type Known } from './model.ts';

const DEPENDS: Edges = [...EXPRESSION, ...CONTENTS, 'element', 'rest'];

type Evaluate = (id: ValueId) => Known;

export class FailureState {
  readonly #unit: FileUnit;
  readonly #values = new Map<ValueId, Known>();
  readonly #variables = new Map<BindingId, Known>();
  /** Values that do not depend on the failure. It is emptied when an earlier value starts to. */
  readonly #unrelated = new Set<ValueId>();

  constructor(unit: FileUnit) {
    this.#unit = unit;
  }

  set(id: ValueId | undefined, value: Known): void {
    if (id === undefined) return;
    this.#values.set(id, value);
    if (this.#unrelated.has(id)) this.#unrelated.clear();
  }

  assign(binding: BindingId, value: Known): void {
    if (!this.#variables.has(binding)) this.#unrelated.clear();
    this.#variables.set(binding, value);
  }

  /** Records that the failure skips a block of the statement: `ok` stays false in `let ok = false; try { await save(); ok = true; }`. */
  skip(block: Block, statement: Span, failedAt: number): void {
    for (const node of nodesIn(block).filter(({ span }) => span[1] >= failedAt)) {
      if (node.kind === 'call') this.#forget(listExtendedBy(this.#unit, node));
      if (node.kind !== 'write') continue;
      if (node.target.kind === 'member') this.#forget(node.target.object);
      else if (!this.#variables.has(node.target.binding)) this.assign(node.target.binding, this.#initial(node.target.binding, statement));
    }
  }

  /** Records that the failure has changed a member of a local object. */
  touch(id: ValueId): void {
    const root = rootOf(this.#unit.facts, id);
    if (this.#unit.value(root)?.kind === 'object') this.set(root, UNKNOWN);
  }

  #forget(id: ValueId | undefined): void {
    if (id === undefined) return;
    const root = rootOf(this.#unit.facts, id);
    const kind = this.#unit.value(root)?.kind;
    const value = arrayElements(this.#unit, root)?.length === 0 ? EMPTY_LIST : UNKNOWN;
    if ((kind === 'object' || kind === 'array' || kind === 'result') && !this.#values.has(root)) this.set(root, value);
  }

  #initial(binding: BindingId, statement: Span): Known {
    const others = this.#unit.binding(binding)?.writes.filter(({ span }) => !contains(statement, span)) ?? [];
    const initial = join(others.map(({ value }) => this.valueOf(value))) ?? UNDEFINED;
    // A counter of successes may have been raised for earlier items.
    return initial.is === 'constant' && typeof initial.value !== 'number' ? initial : UNKNOWN;
  }

  dependsOnFailure(id: ValueId | undefined): boolean {
    const { found, visited } = flowsFrom(this.#unit, id, {
      edges: DEPENDS,
      matches: (value, at) => this.#recorded(value, at) !== undefined,
      barrier: (_, at) => this.#unrelated.has(at),
    });
    if (!found) for (const at of visited) this.#unrelated.add(at);
    return found;
  }

  #recorded(value: Value, id: ValueId): Known | undefined {
    return this.#values.get(id) ?? ('binding' in value ? this.#variables.get(value.binding) : undefined);
  }

  /** Undefined if the value does not depend on the failure. */
  carriedBy(id: ValueId | undefined): Known | undefined {
    return id !== undefined && this.dependsOnFailure(id) ? this.valueOf(id) : undefined;
  }

  valueOf(id: ValueId | undefined, depth = 0): Known {
    const value = this.#unit.value(id);
    if (id === undefined || value === undefined || depth > limits.errors.expressionDepth) return UNKNOWN;
    return this.#recorded(value, id) ?? this.#compute(value, id, (operand) => this.valueOf(operand, depth + 1));
  }

  #compute(value: Value, id: ValueId, evaluate: Evaluate): Known {
    switch (value.kind) {
      case 'constant':
        return { is: 'constant', value: value.value };
      case 'undefined':
        return UNDEFINED;
      case 'awaited':
        return completionOf(evaluate(value.value)).result ?? UNKNOWN;
      case 'unary':
        return isNegation(value) ? fromTruth(not(truthOf(evaluate(value.operand)))) : UNKNOWN;
      case 'binary':
        return fromTruth(this.#compare(value, evaluate));
      case 'choice':
        return choose(value, evaluate);
      case 'member': {
        const object = evaluate(value.object);
        return isNullish(object) && isInOptionalChain(this.#unit, value) ? UNDEFINED : memberOf(object, value.property);
      }
      case 'element':
        return elementOf(evaluate(value.of));
      case 'array': {
        const carrier = value.elements.find((element) => this.dependsOnFailure(element.value));
        if (carrier === undefined) return UNKNOWN;
        return carrier.spread ? evaluate(carrier.value) : { is: 'list', element: evaluate(carrier.value) };
      }
      case 'object':
        return this.#object(id, evaluate);
      default:
        return UNKNOWN;
    }
  }

  #object(id: ValueId, evaluate: Evaluate): Known {
    const unit = this.#unit;
    const reassigned = new Set(unit.writesTo(id).map(({ property }) => property));
    const isRelevant = (value: ValueId): boolean =>
      this.dependsOnFailure(value) || unit.value(value)?.kind === 'constant' || (arrayElements(unit, value)?.length ?? 0) > 0;
    const properties = literalProperties(unit, id).filter(({ value }) => isRelevant(value));
    return { is: 'object', fields: properties.map(({ key, value }) => [key, reassigned.has(key) ? UNKNOWN : evaluate(value)]) };
  }

  /** An outage is an `Error` that has neither a special class nor the code of a refused request. */
  #compare({ operator, left, right }: Extract<Value, { kind: 'binary' }>, evaluate: Evaluate): boolean | undefined {
    const [subject, other] = [evaluate(left), evaluate(right)];
    if (operator === 'instanceof') {
      const name = this.#unit.identifier(right) ?? '';
      const mayBeOutage = OUTAGE_ERROR_CLASS.test(name) || isImportedBaseError(this.#unit, right);
      return subject.is === 'error' && !mayBeOutage ? name === 'Error' : undefined;
    }
    if (other.is !== 'constant') return undefined;
    const member = this.#unit.value(left);
    const isNonZeroLength = member?.kind === 'member' && member.property === 'length' && evaluate(member.object).is === 'list';
    if (operator === '>' && subject.is === 'constant') return Number(subject.value) > Number(other.value);
    if (operator === '>') return isNonZeroLength && other.value === 0 ? true : undefined;
    if (!['==', '===', '!=', '!=='].includes(operator)) return undefined;

    const wantsEqual = operator.startsWith('=');
    if (subject.is === 'constant') {
      if (subject.isFallback === true && typeof other.value === 'string') return undefined;
      const areEqual = operator.length === 2 ? (subject.value ?? null) === (other.value ?? null) : subject.value === other.value;
      return areEqual === wantsEqual;
    }
    const isExpectedCode = evaluate(rootOf(this.#unit.facts, left)) === ERROR && EXPECTED_ERROR_CODE.test(String(other.value));
    return isExpectedCode || subject.is !== 'unknown' || (isNonZeroLength && other.value === 0) ? !wantsEqual : undefined;
  }
}

/** `failed` of `failed.push(id)`. */
export function listExtendedBy(unit: FileUnit, call: CallEvent): ValueId | undefined {
  return !isAwaited(call) && ADDS_ELEMENT.test(unit.methodName(call)) ? unit.receiverId(call) : undefined;
}

export function truthOf(value: Known): boolean | undefined {
  if (value.is === 'unknown') return undefined;
  return value.is !== 'constant' || Boolean(value.value);
}

export function elementOf(list: Known): Known {
  return list.is === 'list' ? list.element : UNKNOWN;
}

export function isNullish(value: Known | undefined): boolean {
  return value?.is === 'constant' && (value.value ?? null) === null;
}

/** `reply?.data` and the members after it, as in `reply?.data.status`. */
function isInOptionalChain(unit: FileUnit, value: Value | undefined): boolean {
  let link = value;
  while (link?.kind === 'member' && !link.optional) link = unit.value(link.object);
  return link?.kind === 'member' || (link?.kind === 'result' && unit.call(link.call)?.optional === true);
}

function memberOf(object: Known, property: string | ValueId): Known {
  if (object.is === 'empty-list' && property === 'length') return { is: 'constant', value: 0 };
  return typeof property === 'string' ? (fieldOf(object, property) ?? UNKNOWN) : elementOf(object);
}

function fromTruth(value: boolean | undefined): Known {
  return value === undefined ? UNKNOWN : { is: 'constant', value };
}

function choose({ operator, test, options }: Extract<Value, { kind: 'choice' }>, evaluate: Evaluate): Known {
  const [left, right] = [evaluate(options[0]), evaluate(options[1])];
  // The call has run, so the option that holds its promise was taken.
  const pending = [left, right].find(isPending);
  if (pending !== undefined) return pending;
  if (operator === '??') return isNullish(left) ? right : left;
  const truth = truthOf(test === undefined ? left : evaluate(test));
  const selectsLeft = operator !== '&&';
  if (truth !== undefined) return truth === selectsLeft ? left : right;
  // `unknown && false` is falsy, and `unknown || true` is truthy.
  if (operator === '?:' || truthOf(right) !== selectsLeft) return UNKNOWN;
  return right.is === 'constant' && typeof right.value === 'string' ? { ...right, isFallback: true } : right;
}
