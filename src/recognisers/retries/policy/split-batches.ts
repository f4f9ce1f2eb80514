/** Recognises a recursion that sends a refused batch again in smaller parts. It ends with the smallest part, and repeats no request. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { EXPRESSION, sameValue, type Value } from '../../../link/ir/index.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import type { Iteration } from '../iterations/iteration.ts';

export const SMALLER_BATCH = 'each attempt sends a smaller part of the batch';

/** `if (rows.length > 1) return send(rows, rows.length / 10)`: an argument of the next attempt comes from a quotient of the tested size. */
export function splitsBatch({ unit, parameters }: Iteration, path: Path): boolean {
  const sizes = testsOf(path).flatMap(({ value }) => {
    const test = unit.value(value);
    return test?.kind === 'binary' ? [test.left, test.right].filter((side) => isSize(unit.value(side))) : [];
  });
  const isPart = (value: Value): boolean =>
    value.kind === 'binary' && value.operator === '/' && sizes.some((size) => sameValue(unit, size, value.left));
  const passed = [...parameters.values()].flatMap((next) => (next !== 'counter' && next.unit === unit ? next.id : []));
  return flowsFrom(unit, passed, { edges: [...EXPRESSION, 'element'], matches: isPart }).found;
}

/** A length, or a size that the recursion passes on. Another quotient, such as that of a header's milliseconds, splits nothing. */
function isSize(value: Value | undefined): boolean {
  return value?.kind === 'parameter' || (value?.kind === 'member' && (value.property === 'length' || value.property === 'size'));
}
