/** Finds calls that only tests and developers run, which make no dependency of a deployed service. */
import { forwardSlice } from '../../link/dataflow/index.ts';
import { contains, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import { deadCodeSpans, type Program } from '../../link/values/index.ts';
import { isExportedOrStored } from '../deadlines/index.ts';

/** Whether the call is in a function of this file that is used only by code that never runs in production. */
export function isInDevelopmentHelper(program: Program, unit: FileUnit, call: CallEvent): boolean {
  const dead = deadCodeSpans(program, unit);
  const helper = unit.function(call.function)?.value;
  if (dead.length === 0 || helper === undefined) return false;
  const { ids, ends } = forwardSlice(program, unit, helper, { edges: ['same'] });
  return (
    ends.length > 0 &&
    ends.every((use) => 'call' in use && dead.some((span) => contains(span, use.call.span))) &&
    ![...ids].some((id) => isExportedOrStored(unit, id))
  );
}
