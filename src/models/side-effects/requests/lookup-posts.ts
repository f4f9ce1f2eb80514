/** POST requests whose names say that they only read. A name proves nothing, so this may withhold a claim but never pass a call. */
import { LOOKUP_FUNCTION, READING_FUNCTION } from '../../../link/heuristics/index.ts';
import { nearestFunctionName } from '../../../link/ir/index.ts';
import { effectOf, isPatch, type CallRef, type OperationCallee, type Program } from '../../../link/values/index.ts';
import { namesSideEffect } from './effect-names.ts';
import { isGenericSenderName, isPaymentOrMessage, proceduresAt } from './non-idempotent.ts';
import { addressText, lastUrlSegment } from './safe-posts.ts';

/** `POST /search`, or a POST in `getPrices` whose URL and payload name no effect. `path` is the request and its callers, innermost first. */
export function isNamedAsRead(program: Program, path: readonly CallRef[], callee: OperationCallee): boolean {
  const [ref] = path;
  if (ref === undefined || callee.library.category !== 'http') return false;
  if (effectOf(program, ref, callee) !== 'write' || isPatch(program, ref, callee)) return false;
  const place = lastUrlSegment(addressText(program, ref));
  const name = path.map((hop) => purposeNameOf(program, hop)).find((one) => one !== undefined) ?? '';
  if (!READING_FUNCTION.test(place) && !READING_FUNCTION.test(name.replace(/^_?fetch/, 'get'))) return false;
  return ![place, ...proceduresAt(program, ref, place)].some(namesSideEffect) && !isPaymentOrMessage(program, ref, callee, []);
}

/** The name of the call's function, unless that sends whatever it is given. `fetchPrices` has its own path, and `fetchShop(path)` has not. */
function purposeNameOf(program: Program, { unit, call }: CallRef): string | undefined {
  const name = nearestFunctionName(unit, call.function);
  if (name === undefined || !isGenericSenderName(name)) return name;
  // An unresolved part of the address is an `x`.
  const hasOwnPath = (): boolean => /\/.*[^x/]$/.test(addressText(program, { unit, call }).replace(/^\w+:\/\/[^/]*|\?.*$/g, ''));
  return LOOKUP_FUNCTION.test(name) && hasOwnPath() ? name : undefined;
}
