/** Which expiry settings of a file can be about the table of a lock? */
import { Mentions } from '../../../link/dataflow/index.ts';
import { TTL_INDEX_OPTION } from '../../../link/heuristics/index.ts';
import { argumentIds, callsNamed, literalProperties, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import { libraryCallees, type CallRef, type Program } from '../../../link/values/index.ts';
import { statementOf, tableKey, tableOf } from '../../../models/side-effects/index.ts';

/** Whether the file has a TTL index or `expires` in a schema, other than for a table that the lock's write does not use. */
export function hasTtlIndex(program: Program, unit: FileUnit, write: CallRef): boolean {
  const model = libraryCallees(program, write)[0]?.on;
  const models = callsNamed(unit, ['model']);
  const own = models.find((call) => call === model?.creation?.call || call === model?.from?.creation?.call);
  return unit.index.objects.some(({ id }) => {
    if (!literalProperties(unit, id).some(({ key }) => TTL_INDEX_OPTION.test(key))) return false;
    const indexes = unit.facts.calls.filter((call) => argumentIds(call).includes(id));
    if (indexes.length > 0 && indexes.every((call) => isOnOtherTable(program, { unit, call }, write))) return false;
    // The option is in the schema, or in `schema.index(…)`.
    const schema = new Mentions(unit, [id, ...indexes.flatMap((call) => unit.receiverId(call) ?? [])]);
    const hasOption = (call: CallEvent): boolean => argumentIds(call).some((argument) => schema.in(argument));
    return own === undefined || hasOption(own) || !models.some(hasOption);
  });
}

/** Whether both tables are resolved, and differ. */
export function isOnOtherTable(program: Program, a: CallRef, b: CallRef): boolean {
  const [first, second] = [a, b].map((ref) => {
    const [callee] = libraryCallees(program, ref);
    return callee?.library.category === 'cache'
      ? callee.library.title
      : callee && tableOf(program, ref, callee, statementOf(program, ref, callee));
  });
  return first !== undefined && second !== undefined && tableKey(first) !== tableKey(second);
}
