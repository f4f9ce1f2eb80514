/** Recognises a comparison of a time that an API returns with the stored copy of an earlier one. Both may come from one clock. */
import { flowsFromRef } from '../../../link/dataflow/index.ts';
import { ALIAS, presentIds, type FileUnit } from '../../../link/ir/index.ts';
import { awaitedCall, type Program, type Ref } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { callerArguments, fieldReadAt, type FieldRead } from '../../../models/clock/index.ts';
import { valuesWrittenTo } from '../code/fields.ts';
import { isSameExpression, valueKind } from '../code/values.ts';
import { bothOrders, type Comparison } from '../comparisons/in-code.ts';
import { isLocalData } from '../storage/record-sources.ts';
import { isEverSetFromClock } from '../storage/timestamp-fields.ts';

/** Matches `const { data } = await api.get(url); if (data.at > shown.at) shown = { text: data.text, at: data.at };`. */
export function comparesTimesOfOnePeer(program: Program, unit: FileUnit, comparison: Comparison): boolean {
  return bothOrders(comparison).some((sides) => {
    const [fetched, stored] = sides.map((id) => fieldReadAt(program, unit, id));
    if (fetched === undefined || stored === undefined) return false;
    return isOnlyCopyOf(program, unit, stored, fetched) && isApiResponse(program, { unit, id: fetched.record });
  });
}

/** Apart from constants, this file writes only the fetched time to the field. A row must not be stamped by another file either. */
function isOnlyCopyOf(program: Program, unit: FileUnit, stored: FieldRead, fetched: FieldRead): boolean {
  const copies = valuesWrittenTo(unit, stored.name)
    .filter((id) => valueKind(unit, id) !== 'constant')
    .map((id) => fieldReadAt(program, unit, id));
  return (
    copies.length > 0 &&
    copies.every((copy) => copy?.name === fetched.name && isSameExpression(unit, copy.record, fetched.record)) &&
    (isLocalData(unit, stored.record) || !isEverSetFromClock(program, unit, stored.name))
  );
}

/** A parameter is followed only to a sole caller, since several callers may have several sources. */
function isApiResponse(program: Program, record: Ref): boolean {
  return flowsFromRef(record, {
    edges: [...ALIAS, 'member', 'element'],
    follow: (value, { unit, id }) => {
      const call = unit.callOf(id);
      if (call !== undefined && unit.callName(call) === 'json')
        return presentIds(unit.receiverId(call)).map((response) => ({ unit, id: response }));
      const passed = value.kind === 'parameter' ? callerArguments(program, unit, id) : [];
      return passed.length === 1 ? passed : undefined;
    },
    matches: (_value, { unit, id }) => {
      const call = awaitedCall(unit, id);
      const calls = call === undefined ? [] : reachOfCall(program, { unit, call }).calls;
      return calls.length > 0 && calls.every(({ callee: { library } }) => library.category === 'http' || library.category === 'vendor');
    },
  }).found;
}
