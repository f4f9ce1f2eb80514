/** Functions that no call in another file can resolve to, found by syntax alone. */
import type { CallEvent, FunctionId, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { usesIn } from '../ir/uses.ts';
import { defineLocalQuery } from '../query/query.ts';
import { bindingsIn } from '../values/token-bindings.ts';

/** The function is only called, or passed to a call whose result is dropped: `router.get('/', (ctx) => { … });`. */
export function isFileLocal(unit: FileUnit, id: FunctionId): boolean {
  const facts = unit.function(id);
  if (facts?.kind === 'module') return true;
  if ((facts?.kind !== 'function' && facts?.kind !== 'arrow') || storedIn(unit).has(facts.value)) return false;
  const uses = usesIn(unit).get(facts.value) ?? [];
  return uses.every((use) => use.as === 'callee' || (use.as === 'argument' && hidesArguments(unit, use.call)));
}

/** With `usesIn`, this must cover every place from which `values/` can read a function. */
const storedIn = defineLocalQuery((unit: FileUnit): ReadonlySet<ValueId | undefined> => {
  const { exports, classes, functions } = unit.facts;
  return new Set([
    ...exports.map((one) => ('value' in one ? one.value : undefined)),
    ...classes.flatMap(({ fields }) => fields).flatMap(({ initialiser, writes }) => [initialiser, ...writes.map(({ value }) => value)]),
    ...classes.flatMap(({ methods }) => methods).map((method) => functions[method.function]?.value),
    ...functions.flatMap(({ parameters }) => parameters).map(({ initialiser }) => initialiser),
    ...[...unit.index.memberWrites.values()].flat().map(({ event }) => event.value),
    ...bindingsIn(unit).map(({ target }) => target),
  ]);
});

/** The evaluator reaches an argument through the call's result, the fields of an instance, or the entries of a `Map`. */
function hidesArguments(unit: FileUnit, call: CallEvent): boolean {
  if (call.used !== 'dropped' || usesIn(unit).has(call.result)) return false;
  return !call.construct && unit.callee(call)?.kind !== 'super' && unit.callName(call) !== 'set';
}
