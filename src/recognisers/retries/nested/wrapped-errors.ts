/**
 * Exempts nested retries where the failure is rethrown as an error that the outer retry does not repeat:
 * `retry(load, (error) => error instanceof Busy)`, where `load` has `catch { throw new Skipped(); }`.
 */
import { search } from '../../../link/dataflow/index.ts';
import { exitsOf, type CallEvent } from '../../../link/ir/index.ts';
import { possibleValuesOf, projectCallees, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { catchBodiesFor } from '../loops/call-facts.ts';
import { soleReturnValue } from './error-filters.ts';
import { throwsFinalError } from './final-errors.ts';
import type { CodeLayer } from './layer.ts';

type ClassValue = Extract<Abstract, { is: 'class' }>;

/** `hops` are the calls that lead from the outer layer to the remote call `ref`. */
export function isRethrownAsUnretried(program: Program, outer: CodeLayer, { hops, ref }: Outgoing): boolean {
  const callsPerHop = [...hops, ref].map((hop) => propagationPath(program, hop, outer.call));
  if (callsPerHop.flat().some((step) => !outer.retriedCalls.includes(step.call) && throwsFinalError(program, outer, step))) return true;

  // Otherwise the outer layer must filter its errors. It is assumed to reject any project class that its predicate does not name.
  const retried = retriedClasses(program, outer);
  if (retried.length === 0 && outer.filtersErrors?.() !== true) return false;
  const isUnretried = (thrown: ClassValue | undefined): boolean =>
    thrown !== undefined && !retried.some((type) => type.unit === thrown.unit && type.class === thrown.class);
  return callsPerHop.some((calls) => {
    const thrown = calls.flatMap((call) => classesThrownByCatch(program, call));
    return thrown.length > 0 && thrown.every(isUnretried);
  });
}

/** The calls that a failure passes before `boundary`. For `wrap(() => send())`: `send()`, `wrap(…)`, and `callback()` inside `wrap`. */
function propagationPath(program: Program, ref: CallRef, boundary: CallEvent | undefined): readonly CallRef[] {
  const { unit } = ref;
  const unlessBoundary = (call: CallEvent | undefined): CallEvent[] => (call === undefined || call === boundary ? [] : [call]);
  const { visited } = search(unlessBoundary(ref.call), { next: (call) => unlessBoundary(unit.passedTo(call.function)?.call) });
  return visited.flatMap((call) => [{ unit, call }, ...(call === ref.call ? [] : callbackCallsInCallee(program, { unit, call }))]);
}

function callbackCallsInCallee(program: Program, ref: CallRef): readonly CallRef[] {
  return projectCallees(program, ref).flatMap(({ unit, function: id }) =>
    unit
      .callsIn(id)
      .filter((call) => unit.callee(call)?.kind === 'parameter')
      .map((call) => ({ unit, call })),
  );
}

/** Finds `Busy` in an argument that is exactly `(error) => error instanceof Busy`. */
function retriedClasses(program: Program, { unit, call }: CodeLayer): readonly ClassValue[] {
  return (call?.arguments ?? []).flatMap(({ value }) => {
    const [predicate] = possibleValuesOf(program.evaluate({ unit, id: value }));
    if (predicate?.is !== 'function') return [];
    const test = predicate.unit.value(soleReturnValue(program, predicate));
    if (test?.kind !== 'binary' || test.operator !== 'instanceof') return [];
    const type = program.evaluate({ unit: predicate.unit, id: test.right });
    return type.is === 'class' ? [type] : [];
  });
}

/** One entry for each `throw` in the `catch` clauses around the call. It is undefined unless the throw creates a project class. */
function classesThrownByCatch(program: Program, ref: CallRef): readonly (ClassValue | undefined)[] {
  return catchBodiesFor(ref)
    .flatMap((body) => exitsOf(body, ['throw']))
    .map(({ value }) => {
      const creation = ref.unit.callOf(value);
      const type = creation?.construct === true ? program.evaluate({ unit: ref.unit, id: creation.callee }) : undefined;
      return type?.is === 'class' ? type : undefined;
    });
}
