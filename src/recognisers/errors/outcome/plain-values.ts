/** Recognises fallbacks that carry no sign of a failure, such as `[]`, `0` or `null`, and gives the text that a message prints for them. */
import { OUTCOME_FIELD, PAGING_FLAG } from '../../../link/heuristics/index.ts';
import { argumentId, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { calleeText, type Program } from '../../../link/values/index.ts';
import { isRxjsImport } from '../propagation/rxjs.ts';

/** A value that a function returns. It is undefined for a bare `return`. */
export interface Returned {
  readonly unit: FileUnit;
  readonly value: ValueId | undefined;
}

/** The text of a number, boolean, nullish value, or empty string or collection. Undefined for any value that could describe a failure. */
export function plainValueText(program: Program, unit: FileUnit, id: ValueId | undefined): string | undefined {
  if (id === undefined || isRxjsImport(unit, id, 'empty')) return 'undefined';
  return plainLiteralText(program, unit, resolvedValue(unit, id) ?? id);
}

export function isNullishText(text: string | undefined): boolean {
  return text === 'null' || text === 'undefined';
}

/** Whether the text is that of a zero or an empty collection. */
export function isZeroOrEmpty(text: string): boolean {
  return /^(\[\]|0|"0"|\{.*\}|an empty .*)$/.test(text);
}

/** `new Map()`, `Promise.resolve([])` */
export function buildsPlainValue(program: Program, unit: FileUnit, { construct, result }: CallEvent): boolean {
  return (construct || resolvedValue(unit, result) !== undefined) && plainValueText(program, unit, result) !== undefined;
}

/** The argument of `Promise.resolve([])`, or of RxJS's `of([])`. */
function resolvedValue(unit: FileUnit, id: ValueId): ValueId | undefined {
  const call = unit.callOf(id);
  const wraps = call !== undefined && (calleeText(unit, call) === 'Promise.resolve' || isRxjsImport(unit, call.callee, 'giving'));
  return wraps ? argumentId(call, 0) : undefined;
}

function plainLiteralText(program: Program, unit: FileUnit, id: ValueId): string | undefined {
  const value = program.evaluate({ unit, id });
  if (value.is === 'undefined') return 'undefined';
  if (value.is === 'constant') {
    const isMessage = typeof value.value === 'string' && value.value !== '' && value.value !== '0';
    return isMessage ? undefined : JSON.stringify(value.value);
  }
  const literal = unit.value(id);
  if (literal?.kind === 'array') return literal.elements.length === 0 ? '[]' : undefined;
  if (literal?.kind === 'object') return literal.members.length === 0 ? '{}' : undefined;
  const call = unit.callOf(id);
  const constructed = call?.construct === true && call.arguments.length === 0 ? unit.callee(call) : undefined;
  return constructed?.kind === 'global' && ['Map', 'Set'].includes(constructed.name) ? `an empty ${constructed.name}` : undefined;
}

/** The text of an object that has the shape of a real result and no data: `{ clicks: 0 }` beside `{ clicks: data.clicks }`. */
export function emptyObjectText(program: Program, fallback: Returned, successResults: () => readonly Returned[]): string | undefined {
  const properties = [...(propertiesOf(fallback) ?? [])];
  // A status field or a flag, as in `{ ok: false, rows: [] }`, may signal the failure. `hasMore: false` does not.
  if (properties.some(([key]) => OUTCOME_FIELD.test(key))) return undefined;
  const fields = properties.map(([key, value]) => ({ key, value, text: plainLiteralText(program, fallback.unit, value) }));
  if (fields.some(({ key, text }) => text === 'true' || (text === 'false' && !PAGING_FLAG.test(key)))) return undefined;
  const empty = fields.find(({ text }) => text !== undefined && isZeroOrEmpty(text));
  if (empty?.text === undefined) return undefined;

  // A field that is not plain must be the same on success: `id` in `{ id, clicks: 0 }`.
  const hasSameShape = (result: Returned): boolean =>
    fields.every(({ key, value, text }) => {
      const onSuccess = propertiesOf(result)?.get(key);
      return onSuccess !== undefined && (text !== undefined || (result.unit === fallback.unit && onSuccess === value));
    });
  // With no literal to compare, only an empty list is evidence enough: `{ items: [], total: 0 }`.
  const isEmptyPage = fields.every(({ text }) => text !== undefined) && fields.some(({ text }) => text === '[]');
  const literals = successResults().filter((result) => propertiesOf(result) !== undefined);
  const looksReal = literals.length > 0 ? literals.some(hasSameShape) : isEmptyPage;
  return looksReal ? `{ ${empty.key}: ${empty.text} }` : undefined;
}

/** The properties of a non-empty object literal without spreads. */
function propertiesOf({ unit, value }: Returned): ReadonlyMap<string, ValueId> | undefined {
  const object = unit.value(value);
  if (object?.kind !== 'object' || object.members.length === 0) return undefined;
  const properties = object.members.flatMap((member) => (member.kind === 'property' ? [[member.key, member.value] as const] : []));
  return properties.length === object.members.length ? new Map(properties) : undefined;
}
