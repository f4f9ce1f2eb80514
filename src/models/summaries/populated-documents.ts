/** A document that a query has loaded into a field of another: `order.user` after `Order.findOne(…).populate('user')`. */
import { argumentAt, memberOf, possibleValuesOf, stringOf } from '../../link/values/index.ts';
import type { CallRef, LibraryValue, OperationCallee, Program } from '../../link/values/index.ts';

/** The operation of `order.user.save()`. Its model stays unresolved, since it is not that of `order`. */
export function populatedSave(program: Program, { unit, call, frame }: CallRef): OperationCallee | undefined {
  const field = unit.methodName(call) === 'save' ? unit.receiver(call) : undefined;
  if (field?.kind !== 'member' || typeof field.property !== 'string') return undefined;
  const parent = possibleValuesOf(program.evaluate({ unit, id: field.object, frame })).find((value) => value.is === 'library');
  if (parent?.library.traits?.populatesDocuments !== true || !populatedFields(program, parent).includes(field.property)) return undefined;
  const { library, kind } = parent;
  const [operation] = [memberOf(library, kind, 'save') ?? []].flat().filter((member) => 'is' in member);
  return operation && { is: 'operation', operation, library, name: 'save', on: { is: 'library', library, kind, injected: true } };
}

function populatedFields(program: Program, document: LibraryValue): readonly string[] {
  const calls: CallRef[] = [];
  for (let at: LibraryValue | undefined = document; at?.creation !== undefined; at = at.from) calls.push(at.creation);
  return calls
    .filter(({ unit, call }) => unit.methodName(call) === 'populate')
    .flatMap((ref) => stringOf(program, argumentAt(ref, 0))?.split(' ') ?? []);
}
