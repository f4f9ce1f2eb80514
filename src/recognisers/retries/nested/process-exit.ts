/**
 * Recognises a retry that ends the process when it gives up: `catch { if (attempt === max) process.exit(1); }`.
 * No outer retry sees its failure, so their attempts do not multiply.
 */
import { atomsOf, functionBody, isInCatch } from '../../../link/ir/index.ts';
import { truthOf, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { endsProcess } from '../../../models/calls/index.ts';
import { callIgnoringAwait } from '../conditions/call-results.ts';
import { ENTRY_PATH } from '../conditions/path.ts';
import { isFailurePath } from '../loops/path-predicates.ts';
import { pathSemanticsOf } from '../paths/semantics.ts';
import { PathWalker } from '../paths/walk-paths.ts';

/** Whether, with the arguments in its frame, a failure in the function can reach `process.exit` but is never thrown. */
export function exitsOnFailure(program: Program, fn: Pick<FunctionValue, 'unit' | 'function' | 'frame'>): boolean {
  const { unit, function: id, frame } = fn;
  const exitCalls = unit.callsIn(id).filter((call) => endsProcess(program, { unit, call }));
  if (exitCalls.length === 0) return false;
  const semantics = pathSemanticsOf({ program, unit, function: id });
  const walker = new PathWalker({
    ...semantics,
    classifyCall: (call) => (exitCalls.includes(call) ? 'exits' : semantics.classifyCall(call)),
    classifyAwait: (value) => {
      // Clean-up before the exit is not the retried call.
      const call = callIgnoringAwait(unit, value);
      return call !== undefined && isInCatch(unit, call) ? 'nothing' : semantics.classifyAwait(value);
    },
    assume: (path, test, truth) => {
      // The caller may pass a flag such as `exitOnError`. Comparisons are skipped: the frame has only a counter's first value.
      const flags = atomsOf(unit.facts, test, truth).filter(({ value }) => unit.value(value)?.kind !== 'binary');
      const isRuledOut = flags.some((flag) => truthOf(program.evaluate({ unit, id: flag.value, frame })) === !flag.truth);
      return isRuledOut ? undefined : semantics.assume(path, test, truth);
    },
  });
  walker.block(functionBody(unit, id), [ENTRY_PATH]);

  return exitCalls.flatMap((call) => walker.pathsToCall.get(call.id) ?? []).some(isFailurePath) && ![...walker.throws].some(isFailurePath);
}
