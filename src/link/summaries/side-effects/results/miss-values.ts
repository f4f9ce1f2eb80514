/** The values that code sees after a conditional write or a claim has missed, and the operators on them. */
import { AFFECTED_COUNT, RETURNED_ROWS } from '../../../heuristics/misses.ts';

export type MissValue =
  /** It does not depend on the miss. */
  | { readonly is: 'unrelated' }
  /** It depends on the miss, but could not be evaluated. */
  | { readonly is: 'unknown' }
  /** `null`, `undefined`, `false` or 0, depending on the driver. */
  | { readonly is: 'nothing' }
  /** A list without rows, or a result whose counts are 0. It is truthy. */
  | { readonly is: 'empty' }
  | { readonly is: 'rejected' }
  /** `isLiteral`: it is written in the source, and so does not carry the miss into a call. */
  | { readonly is: 'constant'; readonly value: unknown; readonly isLiteral?: true }
  | { readonly is: 'object'; readonly members: ReadonlyMap<string, MissValue> };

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

export function dependsOnMiss(value: MissValue): boolean {
  if (value.is === 'object') return [...value.members.values()].some((member) => member.is !== 'object' && dependsOnMiss(member));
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
  if (object.is === 'object') return object.members.get(key) ?? computedFrom([object]);
  if (object !== EMPTY && truthOf(object) !== false) return computedFrom([object]);
  if (AFFECTED_COUNT.test(key)) return constant(0);
  if (RETURNED_ROWS.test(key)) return EMPTY;
  // MongoDB acknowledges a write that matched nothing.
  if (key === 'acknowledged') return constant(true);
  // D1 reports success for one too.
  if (key === 'success' && object === EMPTY) return constant(true);
  return object !== EMPTY || ['0', 'data', 'upsertedId'].includes(key) ? NOTHING : UNKNOWN;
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
  const number = left.is === 'constant' ? Number(left.value) : 0;
  if (typeof right !== 'number') return undefined;
  return { '<': number < right, '<=': number <= right, '>': number > right, '>=': number >= right }[operator];
}

function isEqual(left: MissValue, right: unknown, isStrict: boolean): boolean {
  if (left.is !== 'constant') return left.is === 'nothing' && !right;
  // Redis clients disagree on whether an integer reply of 0 is `false`.
  if (left.value === 0 && right === false) return true;
  return isStrict ? left.value === right : (left.value ?? null) === (right ?? null);
}
