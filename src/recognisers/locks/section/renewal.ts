/** Is a lease extended while its critical section runs? Hand-written renewals are recognised by their names. */
import { madeOf } from '../../../link/dataflow/index.ts';
import { BARE_RENEWAL, LOCK_RENEWAL, RENEWING_WRAPPER, UNRELATED_RENEWAL } from '../../../link/heuristics/index.ts';
import { argumentId, callsWithin, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { OperationCallee } from '../../../link/values/index.ts';
import type { Acquisition, Primitive } from '../model/acquisition.ts';

/** `extendLock()` is a renewal anywhere in the section. `refreshToken()` is not. */
export function isNamedRenewal(unit: FileUnit, call: CallEvent): boolean {
  const name = unit.callName(call);
  return LOCK_RENEWAL.test(name) && (!UNRELATED_RENEWAL.test(name) || RENEWING_WRAPPER.test(name));
}

/** In the acquiring function itself, a bare `extend()` or a timer counts too. */
export function isRenewalByHolder(unit: FileUnit, call: CallEvent): boolean {
  return isNamedRenewal(unit, call) || BARE_RENEWAL.test(unit.callName(call));
}

/** Whether the catalog lists the operation as extending this lock: `lock.extend(5000)`. */
export function isLibraryRenewal({ library, name }: OperationCallee, primitive: Primitive): boolean {
  return library === primitive.library && primitive.facts.extendedBy?.includes(name) === true;
}

/** Whether a wrapper between the call and the primitive renews the lease, itself or in a local function that it calls. */
export function isRenewedByWrapper({ via }: Acquisition): boolean {
  if (via === undefined) return false;
  const {
    fn: { unit, function: id },
    wrapper: { inner },
  } = via;
  const renews = callsWithin(unit, id).some((call) => {
    const callee = unit.callee(call);
    const helperCalls = callee?.kind === 'function' ? callsWithin(unit, callee.function) : [];
    return isRenewalByHolder(unit, call) || helperCalls.some((helperCall) => isNamedRenewal(unit, helperCall));
  });
  return renews || (inner !== undefined && isRenewedByWrapper(inner));
}

/** One `setInterval(renewLeases, …)` can renew all row locks or named writes of a process. Any other timer in the file might. */
export function renewalByTimer({ ref: { unit }, namedWrite, row }: Primitive): 'yes' | 'maybe' | 'no' {
  const timers = unit.index.callsNamed.get('setInterval');
  if (timers === undefined || (namedWrite === undefined && row === undefined)) return 'no';
  const timerCallbacks = timers.flatMap((timer) => argumentId(timer, 0) ?? []);
  const names = madeOf(unit, timerCallbacks).map((id) => unit.identifier(id) ?? '');
  return names.some((name) => BARE_RENEWAL.test(name) || (LOCK_RENEWAL.test(name) && !UNRELATED_RENEWAL.test(name))) ? 'yes' : 'maybe';
}
