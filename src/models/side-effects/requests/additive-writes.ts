/** Writes that add to stored state, and so add again when they are repeated. */
import { flowsFromRef } from '../../../link/dataflow/index.ts';
import { ADDITIVE_NAME, ID_FIELD, INCREMENT_METHOD, SET_TYPE } from '../../../link/heuristics/index.ts';
import { ADDITIVE_UPDATES } from '../../../link/sql/index.ts';
import { argument, argumentRef, namesInExpression, sqlText } from '../../../link/values/index.ts';
import type { Abstract, CallRef, OperationCallee, Program, Ref } from '../../../link/values/index.ts';
import { argumentsOfProducingCall, bodiesOf, memberRef, memberSent, partsOf, propertiesAt } from './payload.ts';
import { addressText } from './safe-posts.ts';

/** A variable amount is added to a row that is selected by its id alone. */
export function addsAmount(program: Program, ref: CallRef, callee: OperationCallee): boolean {
  return callee.library.category === 'database' ? addsToRow(program, ref) : addsByExpression(program, ref, callee);
}

/** `updateOne({ _id }, { $inc: { balance: amount } })`, `increment({ id }, 'balance', amount)`. */
function addsToRow(program: Program, ref: CallRef): boolean {
  const [filter, change] = [argument(program, ref, 0), argument(program, ref, 1)];
  if (filter === undefined || change === undefined || !isIdAlone(program, filter)) return false;
  const step = INCREMENT_METHOD.test(ref.unit.callName(ref.call)) ? argumentRef(ref, 2) : undefined;
  if (typeof step === 'object') return isAmount(program, step);
  const added = memberRef(program, change, (key) => key === '$inc');
  return added !== undefined && partsOf(program.evaluate(added)).some((one) => isAmount(program, one));
}

/** Whether the write increments by a fixed step and not by a variable amount: `{ $inc: { version: 1 } }`. */
export function addsFixedStep(program: Program, ref: CallRef): boolean {
  const added = memberSent(program, ref, (key) => key === '$inc');
  return added !== undefined && !partsOf(program.evaluate(added)).some((one) => isAmount(program, one));
}

/** Whether the write has a `$inc` by a variable amount. */
export function addsVariableStep(program: Program, ref: CallRef): boolean {
  return memberSent(program, ref, (key) => key === '$inc') !== undefined && !addsFixedStep(program, ref);
}

/** Whether the filter tests only the id. Any other test might reject the repeated write. */
function isIdAlone(program: Program, filter: Abstract): boolean {
  const literal = filter.is === 'object' ? filter.ref.unit.value(filter.ref.id) : undefined;
  return (
    literal?.kind === 'object' && literal.members.length === 1 && memberRef(program, filter, (key) => ID_FIELD.test(key)) !== undefined
  );
}

const isAmount = (program: Program, ref: Ref): boolean => program.evaluate(ref).is !== 'constant';

/** Whether an update expression adds a number to an item (`ADD points :p`), with neither a condition nor an idempotency token. */
export function addsByExpression(program: Program, ref: CallRef, { library }: OperationCallee): boolean {
  const { items, idempotency } = library;
  const written = items && memberSent(program, ref, (key) => key === items.update);
  if (
    written === undefined ||
    memberSent(program, ref, (key) => key === items?.condition || idempotency?.options.includes(key) === true) !== undefined
  )
    return false;
  const values = memberSent(program, ref, (key) => key === items?.values);
  return (
    values !== undefined &&
    [...(sqlText(program.evaluate(written)) ?? '').matchAll(ADDITIVE_UPDATES)].some((found) => {
      // Also look inside a conversion such as `marshall({ ':p': points })`.
      const added = bodiesOf(program, values)
        .map((body) => memberRef(program, body, (key) => key === (found[1] ?? found[3])))
        .find((one) => one !== undefined);
      return added !== undefined && isNumberToAdd(program, added);
    })
  );
}

/** Whether the value is a variable amount, plain or as `{ N: String(amount) }`. Sets are excluded, since adding to a set is idempotent. */
function isNumberToAdd(program: Program, ref: Ref): boolean {
  const given = program.evaluate(ref);
  const amount = given.is === 'object' ? memberRef(program, given, (key) => key === 'N') : ref;
  return (
    amount !== undefined && isAmount(program, amount) && !namesInExpression(amount.unit, amount.id).some((word) => SET_TYPE.test(word))
  );
}

/**
 * A PATCH is idempotent unless its name or payload says that it adds to a field. `names` are those of the functions that
 * lead to it.
 */
export function patchAdds(program: Program, ref: CallRef, names: readonly (string | undefined)[]): boolean {
  const last = /([\w-]+)\/?(\?.*)?$/.exec(addressText(program, ref))?.[1] ?? '';
  return (
    [...names, last].some((name) => name !== undefined && ADDITIVE_NAME.test(name)) ||
    ref.call.arguments.some(({ value }) => holdsAddition(program, { ...ref, id: value }))
  );
}

/** `{ increment: 1 }` in the payload, serialised or not. */
function holdsAddition(program: Program, payload: Ref): boolean {
  return flowsFromRef(payload, {
    edges: [],
    follow: (_value, ref) => [...argumentsOfProducingCall(ref), ...propertiesAt(program, ref).map((property) => property.ref)],
    matches: (_value, ref) => propertiesAt(program, ref).some(({ key }) => ADDITIVE_NAME.test(key)),
    maxDepth: 'retries.payload',
  }).found;
}
