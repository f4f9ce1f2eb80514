/** The values that code sees after a conditional write or a claim has missed, and the operators on them. */
import { countMembers, probedMembers, rowMembers, type MissShape } from '../../../catalog/index.ts';

export type MissValue =
  /** It does not depend on the miss. */
  | { readonly is: 'unrelated' }
  /** It depends on the miss, but could not be evaluated. */
  | { readonly is: 'unknown' }
  /** `null`, `undefined`, `false` or 0, depending on the driver. */
  | { readonly is: 'nothing' }
  /** From an unresolved driver: a list without rows, or a result whose counts are 0. It is truthy. */
  | { readonly is: 'empty' }
  | { readonly is: 'rejected' }
  /** `isLiteral`: it is written in the source, and so does not carry the miss into a call. */
  | { readonly is: 'constant'; readonly value: unknown; readonly isLiteral?: true }
  /** `isResult`: the catalog describes it, so it has no other counts or elements than these. */
  | { readonly is: 'object'; readonly members: ReadonlyMap<string, MissValue>; readonly isResult?: true };

export const UNRELATED: MissValue = { is: 'unrelated' };
export const UNKNOWN: MissValue = { is: 'unknown' };
export const NOTHING: MissValue = { is: 'nothing' };
export const EMPTY: MissValue = { is: 'empty' };
export const REJECTED: MissValue = { is: 'rejected' };

export const constant = (value: unknown): MissValue => ({ is: 'constant', value });
export const objectOf = (members: Readonly<Record<string, MissValue>>): MissValue => ({
  is: 'object',
  members: new Map(Object.entries(members)),
});
export const literal = (value: unknown): MissValue => ({ is: 'constant', value, isLiteral: true });
export const bigintLiteral = (value: number): MissValue => (Number.isInteger(value) ? literal(BigInt(value)) : UNRELATED);

const NAMED_SHAPES: Readonly<Record<string, MissValue>> = {
  rejects: REJECTED,
  unknown: UNKNOWN,
  undefined: constant(undefined),
  '0n': constant(0n),
};

export function fromShape(shape: MissShape): MissValue {
  if (typeof shape !== 'object' || shape === null) return NAMED_SHAPES[String(shape)] ?? constant(shape);
  const members = new Map(Object.entries(shape).map(([key, member]) => [key, fromShape(member)]));
  return { is: 'object', isResult: true, members: Array.isArray(shape) ? members.set('length', constant(shape.length)) : members };
}

/** Converts a result without rows into the result of a refused lock: one row whose columns are falsy. */
export function withOneRow(result: MissValue): MissValue {
  if (result === EMPTY) return withOneRow(fromShape({ length: 0, rowCount: 0, rows: [] }));
  if (result.is === 'constant' && result.value === 0) return constant(1);
  if (result.is !== 'object') return result === UNKNOWN ? UNKNOWN : NOTHING;
  const members = new Map(
    [...result.members].map(([key, member]) => [key, member.is === 'constant' && truthOf(member) ? member : withOneRow(member)]),
  );
  return { ...result, members: hasNoRows(result) ? members.set('0', NOTHING) : members };
}

export function hasNoRows(value: MissValue): boolean {
  return value === EMPTY || value === NOTHING || (value.is === 'object' && truthOf(value.members.get('length') ?? UNKNOWN) === false);
}

export function dependsOnMiss(value: MissValue): boolean {
  if (value.is === 'object')
    return [value, ...value.members.values()].some((one) => (one.is === 'object' ? one.isResult : dependsOnMiss(one)));
  return value.is === 'constant' ? value.isLiteral !== true : value.is !== 'unrelated';
}

/** The result of an operation that is not modelled. */
export function computedFrom(operands: readonly MissValue[]): MissValue {
  return operands.some(dependsOnMiss) ? UNKNOWN : UNRELATED;
}

export function truthOf(value: MissValue): boolean | undefined {
  if (value.is === 'constant') return Boolean(value.value);
  return value.is === 'unknown' || value.is === 'unrelated' ? undefined : value.is !== 'nothing';
}

/** What is known of a value that is one of the two. */
export function either(a: MissValue, b: MissValue): MissValue {
  if (a === b || (a.is === 'constant' && b.is === 'constant' && a.value === b.value)) return a;
  if (truthOf(a) === false && truthOf(b) === false) return NOTHING;
  if (a.is !== 'object' || b.is !== 'object') return computedFrom([a, b]);
  const members = [...a.members].map(([key, value]) => [key, value.is === 'object' ? UNKNOWN : either(value, memberOf(b, key))] as const);
  return { is: 'object', members: new Map(members) };
}

export function memberOf(object: MissValue, key: string): MissValue {
  if (object.is === 'object') {
    const isAbsent = object.isResult === true && (probedMembers.includes(key) || /^\d+$/.test(key));
    return object.members.get(key) ?? (isAbsent ? constant(undefined) : computedFrom([object]));
  }
  if (object !== EMPTY && truthOf(object) !== false) return computedFrom([object]);
  if (object.is === 'constant' && object.value === 0) return constant(undefined);
  if (countMembers.includes(key)) return key.startsWith('num') ? NOTHING : constant(0);
  if (rowMembers.includes(key)) return EMPTY;
  // MongoDB acknowledges a write that matched nothing.
  if (key === 'acknowledged') return constant(true);
  return object !== EMPTY || key === '0' ? NOTHING : UNKNOWN;
}

/** JavaScript's conversion to a number, in which `[]` and `[0]` are 0. */
export function numberOf(value: MissValue): number {
  if (value.is === 'constant') return Number(value.value);
  if (value.is !== 'object' || hasNoRows(value)) return 0;
  return value.members.has('0') && !value.members.has('1') ? numberOf(memberOf(value, '0')) : Number.NaN;
}

/** `left` compared with a constant. Extraction puts the constant on the right. */
export function compare(operator: string, left: MissValue, right: MissValue): MissValue {
  const truth = right.is === 'constant' ? compareWith(operator, left, right.value) : undefined;
  if (truth === undefined) return computedFrom([left, right]);
  return dependsOnMiss(left) ? constant(truth) : literal(truth);
}

function compareWith(operator: string, left: MissValue, right: unknown): boolean | undefined {
  if (truthOf(left) === undefined) return undefined;
  if (/^[!=]==?$/.test(operator)) return isEqual(left, right, operator.length === 3) === operator.startsWith('=');
  const number = numberOf(left);
  if (typeof right !== 'number' && typeof right !== 'bigint') return undefined;
  return { '<': number < right, '<=': number <= right, '>': number > right, '>=': number >= right }[operator];
}

function isEqual(left: MissValue, right: unknown, isStrict: boolean): boolean {
  const isNumeric = typeof right === 'number' || typeof right === 'bigint' || (right === false && left.is === 'constant');
  if (!isStrict && isNumeric && (left.is !== 'constant' || left.value !== null)) return numberOf(left) === Number(right);
  if (left.is !== 'constant') return left.is === 'nothing' && !right;
  return isStrict ? left.value === right : (left.value ?? null) === (right ?? null);
}
