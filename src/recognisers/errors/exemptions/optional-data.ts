/** Recognises reads whose data is optional, so that the result is still valid without it. */
import { flowsFrom, mentions } from '../../../link/dataflow/index.ts';
import { ADDRESS_PARAMETER, ADDRESSING_NAME, LABEL_FIELD, LABEL_LOOKUP, RESPONSE_METHOD } from '../../../link/heuristics/index.ts';
import { argumentId, callsInBlock, methodCalls, nodesIn, returnsOf, rootOf } from '../../../link/ir/index.ts';
import type { BindingId, CallEvent, FileUnit, Value, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { ReachedCall } from '../../../models/calls/index.ts';
import type { Handler } from '../handler.ts';
import { alternativesOf } from '../outcome/fallbacks.ts';
import { mayBeMissing } from '../outcome/lookups.ts';
import { isZeroOrEmpty, plainValueText } from '../outcome/plain-values.ts';
import { isInHandlerFunction, shortCalleeName } from '../propagation/calls.ts';

/** The read gives only a display name: the function is named so, or the `try` block takes nothing but `page.title ?? null`. */
export function loadsOnlyLabel({ unit, fn, success, guardedCalls }: Handler): boolean {
  const names = [fn.name ?? '', ...guardedCalls.filter(({ used }) => used === 'chained').map((call) => shortCalleeName(unit, call))];
  if (names.some((name) => LABEL_LOOKUP.test(name) && !ADDRESSING_NAME.test(name))) return true;
  const results = nodesIn(success)
    .flatMap((node) => (node.kind === 'return' || node.kind === 'write' ? (node.value ?? []) : []))
    .flatMap((id) => alternativesOf(unit, id))
    .map((id) => unit.value(id))
    .filter((value) => value?.kind !== 'constant' && value?.kind !== 'undefined');
  return results.length > 0 && results.every((value) => value?.kind === 'member' && LABEL_FIELD.test(String(value.property)));
}

/** `try { row = await enrich(row); } catch {}`: on failure the parameter keeps the caller's value. */
export function enrichesParameter({ unit, success, isCallback }: Handler): boolean {
  const write = success.find((node) => node.kind === 'write');
  if (isCallback || write === undefined || write !== success.at(-1)) return false;
  return write.target.kind === 'binding' && unit.binding(write.target.binding)?.kind === 'parameter';
}

/** `ids.map((id) => load(id).catch(() => null))`, `Promise.all([load().catch(() => []), other()])`: the rest of the data is still used. */
export function isOneOfSeveralResults({ unit, fn, results, isCallback }: Handler, fallback: string): boolean {
  // An object, number or string is not a gap in the data but a wrong entry.
  if (/^[{\d"]/.test(fallback)) return false;
  const outer = unit.passedTo(fn.id)?.call;
  if (outer && ['map', 'flatMap'].includes(unit.methodName(outer))) return true;
  return (
    isCallback &&
    [...methodCalls(unit, 'all'), ...methodCalls(unit, 'allSettled')].some(({ call }) => {
      const list = unit.argument(call, 0);
      return list?.kind === 'array' && list.elements.some(({ value }) => results.has(value));
    })
  );
}

/** `try { page.banner = await loadBanner(); } catch {}`, as one step of a function that does more. */
export function readsOptionalPart(program: Program, handler: Handler): boolean {
  if (handler.isCallback) return isOneOfSeveralResults(handler, 'undefined');
  const { name, body } = handler.fn;
  const isWholeFunction = name !== undefined && body.length === 1 && body[0]?.kind === 'try';
  return !isWholeFunction && returnsOf(handler.success).length === 0 && !actsOnEmptyDefault(program, handler);
}

/** `let filters = []; try { filters = await find(); } catch {} apply(filters);` is not optional: the code acts as if there were none. */
function actsOnEmptyDefault(program: Program, handler: Handler): boolean {
  const { unit } = handler;
  const [write, ...others] = nodesIn(handler.success).flatMap((node) =>
    node.kind === 'write' && node.target.kind === 'binding' && node.value !== undefined
      ? [{ binding: node.target.binding, value: node.value }]
      : [],
  );
  if (write === undefined || others.length > 0 || isPartOfOutput(handler, write.binding)) return false;
  const defaults = unit.binding(write.binding)?.writes.filter(({ value }) => value !== write.value) ?? [];
  const [text] = defaults.length === 0 ? ['undefined'] : defaults.flatMap(({ value }) => plainValueText(program, unit, value) ?? []);
  // The default must look like a real result: it is empty, or the read itself may find nothing.
  return text !== undefined && (isZeroOrEmpty(text) || (text !== 'true' && mayBeMissing(unit, write.value)));
}

/** `tags` in `return { post, tags }` or `res.json({ post, tags })`, but not in `return tags`. */
function isPartOfOutput({ unit, fn }: Handler, binding: BindingId): boolean {
  const reads = new Set(unit.facts.values.flatMap((value, id) => (value.kind === 'merge' && value.binding === binding ? [id] : [])));
  const sent = callsInBlock(fn.body)
    .filter((call) => RESPONSE_METHOD.test(unit.methodName(call)))
    .flatMap((call) => call.arguments);
  return [...returnsOf(fn.body), ...sent].some(({ value }) => value !== undefined && !reads.has(value) && mentions(unit, value, reads));
}

/** `fetch(url)` or `fetch(new URL(url))` with a parameter as the address. For an arbitrary site, "unreachable" is a regular result. */
export function requestsArbitrarySite(handler: Handler, { ref, callee }: ReachedCall): boolean {
  if (!isInHandlerFunction(handler, ref) || callee.library.category !== 'http') return false;
  const { unit } = handler;
  const constructsUrl = (call: CallEvent | undefined): boolean => call?.construct === true && unit.callName(call) === 'URL';
  return flowsFrom(unit, argumentId(ref.call, 0), {
    edges: ['argument'],
    barrier: (_, id) => !constructsUrl(unit.callOf(id)),
    matches: (value, id) => isAddressParameter(unit, value, id),
  }).found;
}

/** `url` or `https://${domain}/robots.txt`, but not `https://${region}.acme.dev`. */
function isAddressParameter(unit: FileUnit, value: Value, id: ValueId): boolean {
  if (value.kind !== 'template') return value.kind === 'parameter' && ADDRESS_PARAMETER.test(unit.identifier(id) ?? '');
  const [before = '', after = ''] = value.quasis;
  const fillsWholeHost = /^https?:\/\/$/.test(before) && /^($|[/:?#])/.test(after);
  return fillsWholeHost && unit.value(rootOf(unit.facts, value.parts[0]))?.kind === 'parameter';
}
