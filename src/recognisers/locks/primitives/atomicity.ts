/** Does the store decide in one command who gets a lock? If not, two processes can hold it before any lease has expired. */
import { SET_STEP } from '../../../link/heuristics/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Primitive } from '../model/acquisition.ts';
import { callsBefore } from '../model/position.ts';
import { hasNxOption } from '../stores/set-options.ts';
import { storeAccessOf } from '../stores/store-calls.ts';
import { staleKeyTakeovers } from '../stores/stored-expiry.ts';

export function isNonAtomic(program: Program, primitive: Primitive): boolean {
  const { row, namedWrite, ref } = primitive;
  // `if (row.lockedUntil < now) await update({ id }, { lockedUntil })`, where the update does not repeat the test.
  if (row !== undefined) return row.column !== undefined && !row.statement.tested.includes(row.column);
  if (namedWrite === undefined) return staleKeyTakeovers(program, primitive).length > 0;
  // `if (!(await store.get(key))) await store.put(key, owner)` in `acquireLock`.
  const { unit, call } = ref;
  const readsFirst = callsBefore(unit, call).some((earlier) => storeAccessOf(program, { unit, call: earlier }) === 'read');
  return (readsFirst || SET_STEP.test(unit.callName(call))) && !hasNxOption(program, ref);
}
