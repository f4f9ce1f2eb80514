import { LISTS_FAILED_MESSAGES, PROCESSES_PARTIAL_BATCH } from '../../link/heuristics/index.ts';
import { contains } from '../../link/ir/index.ts';
import { possibleValuesOf, type Abstract, type FunctionValue, type Program } from '../../link/values/index.ts';

/** `return { batchItemFailures }`, `return processPartialResponse(…)`, in the handler or in a function whose result it returns. */
export function returnsFailedItems(program: Program, handler: FunctionValue): boolean {
  return possibleValuesOf(program.returns(handler, undefined)).some(listsFailures);
}

function listsFailures(result: Abstract): boolean {
  if (result.is === 'unknown' && result.made) return PROCESSES_PARTIAL_BATCH.test(result.made.unit.callName(result.made.call));
  if (result.is !== 'object') return false;
  const literal = result.ref.unit.value(result.ref.id);
  return (
    literal?.kind === 'object' &&
    literal.members.some((member) => {
      if (member.kind !== 'property' || !LISTS_FAILED_MESSAGES.test(member.key)) return false;
      // `{ batchItemFailures: [] }` reports nothing, unless `response.batchItemFailures` is filled later.
      const list = result.ref.unit.value(member.value);
      const isEmpty = list?.kind === 'array' && list.elements.length === 0 && contains(member.span, list.span);
      return (
        !isEmpty ||
        result.ref.unit.facts.values.some((one) => one.kind === 'member' && (one.property === member.key || one.object === member.value))
      );
    })
  );
}
