/** Decides whether a client that the program creates may be the one that other code is given. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import { allUnits, operationsIn } from '../../../link/callgraph/index.ts';
import { spreadFrom, usesAt } from '../../../link/dataflow/index.ts';
import { callsOnReceiver } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { calleeOf, calleeText, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import { staysInFile } from '../clients/client-escapes.ts';
import { isRemote } from '../model/callees.ts';

export function familyOf({ category, id }: LibraryFacts): string {
  return category === 'vendor' || category === 'cloud' ? id : category;
}

/** Files that import a library of the family are tried first, which usually ends the search. */
export const programSuppliesFamily = defineQuery((program: Program, family: string): boolean => {
  const packages = new Set(
    program.catalog.libraries.filter((library) => familyOf(library) === family).flatMap((library) => library.packages),
  );
  if (packages.size === 0) return false;
  const likely = allUnits(program).filter(({ facts }) => facts.imports.some(({ specifier }) => packages.has(specifier)));
  return [...new Set([...likely, ...allUnits(program)])].some((unit) =>
    operationsIn(program, unit, 'client').some(({ call, callee }) => {
      // An HTTP agent is given to requests, and is not called itself.
      if (familyOf(callee.library) !== family || calleeText(unit, call).endsWith('Agent')) return false;
      return family === 'http' ? isPassedOn(program, { unit, call }) : !onlyServesItsFile(program, { unit, call });
    }),
  );
});

/** In some file, the client is used for more than requests. */
function isPassedOn(program: Program, { unit, call }: CallRef): boolean {
  const { values, truncated } = spreadFrom(program, [{ unit, id: call.result }], ({ as }) => as !== 'same');
  return truncated || values.some((value) => isHandedOver(program, value) || isStoredOnOtherObject(value));
}

/** A plugin, as in `axiosRetry(client)`, gives the client to nobody. */
function isHandedOver(program: Program, ref: Ref): boolean {
  return usesAt(ref).some((use) =>
    use.as === 'argument'
      ? calleeOf(program, { unit: ref.unit, call: use.call }).is !== 'operation'
      : ['property', 'element', 'spread', 'return'].includes(use.as),
  );
}

/** `context.http = client`. */
function isStoredOnOtherObject({ unit, id }: Ref): boolean {
  return [...unit.index.memberWrites].some(
    ([object, writes]) => unit.value(object)?.kind !== 'this' && writes.some(({ event }) => event.value === id),
  );
}

/** A store's client also travels as a connection, a collection or a transaction, so any call but a plain request may pass it on. */
function onlyServesItsFile(program: Program, creation: CallRef): boolean {
  const { unit, call } = creation;
  const calls = callsOnReceiver(unit, call.result).filter((one) => unit.methodName(one) !== 'on');
  const isPlainRequest = (ref: CallRef): boolean => {
    const callee = calleeOf(program, ref);
    return isRemote(callee) && callee.operation.returns === undefined;
  };
  const isKept = staysInFile(program, creation) && !isStoredOnOtherObject({ unit, id: call.result });
  return isKept && calls.length > 0 && calls.every((one) => isPlainRequest({ unit, call: one }));
}
