/** Recognises `fetch(request)` with a Request that other code made. A `signal` in the options would replace the one that it may carry. */
import type { Operation } from '../../../catalog/index.ts';
import { REQUEST_PARAMETER } from '../../../link/heuristics/index.ts';
import { usesOfValue } from '../../../link/ir/index.ts';
import { argument, possibleValuesOf, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';

/** A `URL` or a string has none of these. */
const REQUEST_MEMBERS: readonly unknown[] = ['url', 'headers', 'method'];
const KNOWN_ADDRESSES: readonly Abstract['is'][] = ['constant', 'template', 'environment'];

export function sendsRequestFromElsewhere(program: Program, ref: CallRef, operation: Operation): boolean {
  return operation.is === 'remote-call' && operation.request !== undefined && isFromElsewhere(program, ref, operation.request, new Set());
}

function isFromElsewhere(program: Program, ref: CallRef, position: number, seen: Set<CallRef['call']>): boolean {
  const { unit, call } = ref;
  const id = call.arguments[position]?.value;
  const passed = argument(program, ref, position);
  if (id === undefined || passed === undefined || seen.has(call)) return false;
  seen.add(call);
  const isReadAsRequest = usesOfValue(unit, id).some((use) => use.as === 'object' && REQUEST_MEMBERS.includes(use.property));
  const looksLikeRequest = isReadAsRequest || REQUEST_PARAMETER.test(unit.identifier(id) ?? '');
  return possibleValuesOf(passed).some((value) => {
    // `new Request(request)` copies the signal, and `new Request(url)` has none.
    if (value.is === 'library' && value.creation !== undefined) return isFromElsewhere(program, value.creation, 0, seen);
    return looksLikeRequest && !KNOWN_ADDRESSES.includes(value.is);
  });
}
