/** A function that is passed to a wrapper is reached twice: where it is written, and where the wrapper calls it. */
import { contains, enclosingTries, groupBy } from '../../link/ir/index.ts';
import type { CallRef } from '../../link/values/index.ts';

interface Listed {
  readonly stage: number;
  readonly path: readonly CallRef[];
}

const statementOf = ({ path }: Listed): CallRef['call'] | undefined => path.at(-1)?.call;

export function listedOnce<Step extends Listed>(steps: readonly Step[]): readonly Step[] {
  const byStatement = groupBy(steps, statementOf);
  const alike = (step: Step): readonly Step[] => byStatement.get(statementOf(step)) ?? [];
  // A wrapper such as `asyncHandler` is a stage of its own. Its longer path is kept only if it may guard or catch.
  const pairs = steps.flatMap((outer) =>
    alike(outer)
      .filter((inner) => inner.stage > outer.stage && passesThrough(outer, inner))
      .map((inner) => ({ outer, inner })),
  );
  const wrapped = new Set(pairs.map(({ outer }) => outer));
  const acts = (step: Step): boolean =>
    !wrapped.has(step) || step.path.slice(0, 1).some(({ unit, call }) => enclosingTries(unit, call).length > 0);
  const acting = new Set(steps.filter(acts).map(({ stage }) => stage));
  const copies = new Set(pairs.map(({ outer, inner }) => (acting.has(outer.stage) ? inner : outer)));
  return steps.filter((step) => !copies.has(step) && !alike(step).some((other) => !copies.has(other) && runsAsCallback(other, step)));
}

function passesThrough(long: Listed, short: Listed): boolean {
  return long.path.length > short.path.length && short.path.every(({ call }) => long.path.some((hop) => hop.call === call));
}

/** `inTransaction((tx) => tx.query(…))`: only the longer path shows the helper's transaction and checks. */
function runsAsCallback(long: Listed, short: Listed): boolean {
  if (long.stage !== short.stage || !passesThrough(long, short)) return false;
  const fork = short.path.findIndex(({ call }, index) => call !== long.path[index]?.call);
  const [helper, inner] = [long.path[fork], short.path[fork]];
  return helper !== undefined && inner?.unit === helper.unit && contains(helper.call.span, inner.call.span);
}
