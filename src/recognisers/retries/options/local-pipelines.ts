/** Recognises a retry of a pipeline that waits for nothing: `Effect.sync(takeTurn).pipe(Effect.flatMap(failIfBusy), Effect.retry(…))`. */
import { synchronousSteps } from '../../../catalog/index.ts';
import { factsOf } from '../../../link/callgraph/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { argumentIds, rootOf, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { projectCallees, returnsOf, type FunctionValue, type Program, type Ref } from '../../../link/values/index.ts';
import type { OptionSite } from './site.ts';

export function retriesSynchronousSteps(program: Program, { ref: { unit, call }, callee }: OptionSite): boolean {
  if (!callee.library.packages.includes(synchronousSteps.package)) return false;
  const steps = retriedSteps(unit, call).map((id): Ref => ({ unit, id }));
  const { visited } = search(steps, { next: (step) => partsOf(program, step) ?? [], key: (step) => step.unit.value(step.id) });
  return steps.length > 0 && visited.every((step) => partsOf(program, step) !== undefined);
}

/** The first argument of `retry(step, options)`, or all that precedes the retry in its `pipe`. */
function retriedSteps(unit: FileUnit, retry: CallEvent): readonly ValueId[] {
  if (retry.arguments.length > 1) return argumentIds(retry).slice(0, 1);
  const pipes = unit.facts.calls.filter((call) => unit.callName(call) === 'pipe').map((call) => stepsOfPipe(unit, call));
  return pipes.flatMap((steps) => (steps.includes(retry.result) ? steps.slice(0, steps.indexOf(retry.result)) : []));
}

function stepsOfPipe(unit: FileUnit, pipe: CallEvent): readonly ValueId[] {
  return [unit.receiverId(pipe), ...argumentIds(pipe)].filter((id) => id !== undefined);
}

/** The steps that this one runs. Undefined if it is unresolved or may be asynchronous. */
function partsOf(program: Program, step: Ref): readonly Ref[] | undefined {
  const { unit } = step;
  const refTo = (id: ValueId): Ref => ({ unit, id });
  const value = unit.value(step.id);
  if (value?.kind === 'choice') return value.options.map(refTo);
  const call = unit.callOf(step.id);
  if (call === undefined) {
    const callback = program.evaluate(step);
    return callback.is === 'function' ? resultsOf(program, [callback]) : undefined;
  }
  const name = unit.callName(call);
  if (name === 'pipe') return stepsOfPipe(unit, call).map(refTo);
  const root = unit.value(rootOf(unit.facts, call.callee));
  if (root?.kind !== 'import' || root.specifier.split('/')[0] !== synchronousSteps.package)
    return resultsOf(program, projectCallees(program, { unit, call }));
  if (synchronousSteps.sources.has(name)) return [];
  return synchronousSteps.combinators.has(name) ? argumentIds(call).map(refTo) : undefined;
}

function resultsOf(program: Program, functions: readonly FunctionValue[]): readonly Ref[] | undefined {
  const results = functions.flatMap((fn) => {
    const facts = factsOf(fn);
    const returns = facts === undefined ? [] : returnsOf(program, facts);
    return returns.flatMap(({ value }) => (value === undefined ? [] : { unit: fn.unit, id: value }));
  });
  return results.length > 0 ? results : undefined;
}
