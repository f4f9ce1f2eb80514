/** Which jobs does `addBulk(jobs)` add? Only those that are written as object literals are listed. */
import { arrayElements } from '../../../link/ir/index.ts';
import { argument, argumentRef, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program, Ref } from '../../../link/values/index.ts';

export function bulkJobs(program: Program, ref: CallRef): readonly Abstract[] {
  const list = argumentRef(ref, 0);
  if (list === undefined || list === 'spread') return [];
  return [...listedJobs(program, list), ...mappedJobs(program, list)].flatMap(possibleValuesOf).filter(({ is }) => is === 'object');
}

/** Matches `[{ name, data, opts }]`. */
function listedJobs(program: Program, ref: Ref): readonly Abstract[] {
  const list = program.evaluate(ref);
  return list.is === 'array' ? (arrayElements(list.ref.unit, list.ref.id) ?? []).map((id) => program.evaluate({ ...list.ref, id })) : [];
}

/** Matches `ids.map((id) => ({ name, data: { id }, opts }))`. */
function mappedJobs(program: Program, { unit, id, frame }: Ref): readonly Abstract[] {
  const call = unit.callOf(id);
  const toJob = call !== undefined && unit.callName(call) === 'map' ? argument(program, { unit, call, frame }, 0) : undefined;
  return toJob?.is === 'function' ? [program.returns(toJob, undefined)] : [];
}
