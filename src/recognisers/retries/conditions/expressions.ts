/** Small queries that the retry recognisers share, about operators, properties, calls and constants. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { argumentId, nodesIn } from '../../../link/ir/index.ts';
import type { Block, CallEvent, FileUnit, MemberWrite, Span, Value, ValueId } from '../../../link/ir/index.ts';
import { callees, returnsOf, type Abstract, type CallRef, type FunctionValue, type Program } from '../../../link/values/index.ts';

/** An expression of one kind. `a < b` is an `Expression<'binary'>`. */
export type Expression<Kind extends Value['kind']> = Extract<Value, { kind: Kind }>;

/** Matches `list.push(item)` and `list.unshift(item)`. */
export function addsToList(unit: FileUnit, call: CallEvent): boolean {
  return /^(unshift|push)$/.test(unit.callName(call));
}

/** Matches `==`, `===`, `!=` and `!==`. */
export function isEqualityOperator(operator: string): boolean {
  return /^[!=]==?$/.test(operator);
}

export function isComparisonOperator(operator: string): boolean {
  return /^[<>]=?$/.test(operator) || isEqualityOperator(operator);
}

/** Whether the operands are equal, given the outcome of an equality test: `a === b` was true, or `a !== b` was false. */
export function impliesEqual(operator: string, truth: boolean): boolean {
  return operator.startsWith('=') === truth;
}

export interface PropertyRead {
  readonly object: ValueId;
  readonly property: string;
}

/** Matches `object.property`, but not `object[key]`. */
export function asPropertyRead(unit: FileUnit, id: ValueId | undefined): PropertyRead | undefined {
  const value = unit.value(id);
  return value?.kind === 'member' && typeof value.property === 'string' ? { object: value.object, property: value.property } : undefined;
}

/** Every `object.property = …` in the file that assigns this property, whatever the object. */
export function writesToProperty({ index }: FileUnit, property: string | ValueId): readonly (MemberWrite & { readonly object: ValueId })[] {
  return [...index.memberWrites].flatMap(([object, writes]) =>
    writes.filter((write) => write.property === property).map((write) => ({ ...write, object })),
  );
}

/** `handler` in `promise.catch(handler)` and in `promise.then(onSuccess, handler)`. */
export function rejectionHandlerOf(unit: FileUnit, call: CallEvent): ValueId | undefined {
  const method = unit.methodName(call);
  if (method === 'catch') return argumentId(call, 0);
  return method === 'then' ? argumentId(call, 1) : undefined;
}

/** The operand of each `await` in the block. */
export function awaitOperandsIn(block: Block): readonly ValueId[] {
  return nodesIn(block)
    .filter((node) => node.kind === 'await')
    .map(({ value }) => value);
}

/** The operand of each `return` in the function. */
export function calleeReturnValues(program: Program, fn: FunctionValue): readonly ValueId[] {
  const facts = factsOf(fn);
  return facts === undefined ? [] : returnsOf(program, facts).flatMap(({ value }) => value ?? []);
}

export type Primitive = string | number | boolean | null;

/** The value of a constant, with both `null` and `undefined` represented as null. Undefined if the value is not a constant. */
export function asPrimitive(value: Abstract): Primitive | undefined {
  if (value.is === 'undefined') return null;
  return value.is === 'constant' ? value.value : undefined;
}

/** Whether the call resolves only to project functions, all of which match. */
export function everyCalleeIs(program: Program, ref: CallRef, matches: (fn: FunctionValue) => boolean): boolean {
  const targets = callees(program, ref);
  return targets.length > 0 && targets.every((callee) => callee.is === 'function' && matches(callee.fn));
}

/** The end of the span is excluded. */
export function containsOffset([start, end]: Span, offset: number): boolean {
  return start <= offset && offset < end;
}
