/** Leases that are made longer while the work goes on. */
import type { CallEvent } from '../../extract/file-facts.ts';
import { callsWithin } from '../calls/search.ts';
import { calledName } from '../clocks/words.ts';
import type { FileUnit } from '../program/unit.ts';
import type { Acquisition } from './roles.ts';

const ofLock = /(extend|renew|refresh|prolong|touch)\w*(lock|lease|ttl|mutex)|(lock|lease)\w*(exten|renew|refresh)|keep_?alive$|heartbeat|watchdog/i;
const besideLock = /^[_#]*(setInterval|(start|schedule|auto)?(extend|renew|refresh|prolong)(al)?)$/i;

/** `extendLock()`, wherever it stands; and not `refreshToken()`. */
export function renewsByName(unit: FileUnit, call: CallEvent): boolean {
  return ofLock.test(calledName(unit, call) ?? '');
}

/** In the function that takes the lock a timer says as much, and so does a mere `extend()`. */
export function renewsBeside(unit: FileUnit, call: CallEvent): boolean {
  return renewsByName(unit, call) || besideLock.test(calledName(unit, call) ?? '');
}

/** By one of the helpers that lead to the lock. */
export function isRenewed({ through }: Acquisition): boolean {
  if (through === undefined) return false;
  const { fn: { unit, function: id }, role: { inner } } = through;
  return callsWithin(unit, id).some((call) => renewsBeside(unit, call)) || (inner !== undefined && isRenewed(inner));
}
