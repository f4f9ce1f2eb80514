/** Decides whether a call sends, stores or creates something. Such a call is never a poll, so repeating it implies that it failed. */
import { SAVING_VERB } from '../../../link/heuristics/index.ts';
import { nearestFunctionName, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { effectOf, libraryCalleeOf, type Program } from '../../../link/values/index.ts';
import { isNonIdempotent, isTransportOnlyName, namesSideEffect } from '../../../models/side-effects/index.ts';

/** Database and cache writes are excluded: an update that matches no row has lost a race with another writer, and has not failed. */
export function isMutatingRequest(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const ref = { unit, call };
  const operation = libraryCalleeOf(program, ref);
  const name = unit.callName(call);
  // A call that is not in the catalog is classified by its name, such as `upload` or `sendMail`.
  // A transport name such as `postJson` says only how a request is sent, and not what it does.
  if (operation === undefined) return SAVING_VERB.test(name) || (namesSideEffect(name) && !isTransportOnlyName(name));
  if (operation.library.category === 'database' || operation.library.category === 'cache') return false;
  const effect = effectOf(program, ref, operation);
  // A PUT always writes, whereas a POST may be a query. The name of the enclosing function helps to decide that.
  return (
    effect === 'idempotent' || (effect === 'write' && isNonIdempotent(program, ref, operation, [nearestFunctionName(unit, call.function)]))
  );
}
