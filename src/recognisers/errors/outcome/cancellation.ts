/** Recognises a call that ends a customer's billing. */
import { cancellations, type Cancellation } from '../../../catalog/index.ts';
import { argumentIds, literalProperties, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { calleeOf, calleeText, type CallRef, type Program } from '../../../link/values/index.ts';

/** The client may be unresolved, as one behind a lazy `Proxy` is. */
export function cancellationAt(program: Program, ref: CallRef): Cancellation | undefined {
  const { unit, call } = ref;
  const text = `.${calleeText(unit, call)}`;
  const found = cancellations.find((one) => text.endsWith(`.${one.call}`));
  if (found === undefined) return undefined;
  const callee = calleeOf(program, ref);
  const isProvider =
    callee.is === 'operation' ? callee.library.category === 'vendor' : callee.is !== 'function' && found.call.includes('.');
  const { flags } = found;
  return isProvider && (flags === undefined || argumentIds(call).some((id) => setsFlag(unit, id, flags))) ? found : undefined;
}

/** Polar takes the changes in a nested object. */
function setsFlag(unit: FileUnit, options: ValueId, flags: readonly string[]): boolean {
  const properties = literalProperties(unit, options).flatMap((one) => [one, ...literalProperties(unit, one.value)]);
  return properties.some(({ key, value }) => {
    const given = unit.value(value);
    return flags.includes(key) && given?.kind === 'constant' && given.value === true;
  });
}
