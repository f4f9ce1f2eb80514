/** Explains a wait that is guarded by its own duration, as in `if (delay > 0) await sleep(delay)`. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { EXPRESSION, type Atom, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { Ref } from '../../../link/values/index.ts';
import { waitsOf } from '../../../models/sleep/index.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { changeOf } from '../iterations/changes.ts';
import type { RetryPaths } from './failure-paths.ts';

const STATIC_KINDS: ReadonlySet<string> = new Set(['constant', 'global', 'import', 'function']);

/** Drops the paths that skip a wait only because its duration is zero or unset. The path that does wait describes the delay. */
export function withoutZeroDelayPaths(unit: FileUnit, failing: readonly Path[]): readonly Path[] {
  if (failing.every(({ waits }) => waits.length > 0)) return failing;
  const inputsOf = (wait: ValueId): readonly ValueId[] =>
    sourcesOf(unit, wait, { edges: EXPRESSION, matches: ({ kind }) => !STATIC_KINDS.has(kind) }).ids;
  const delayInputs = new Set<ValueId | undefined>(failing.flatMap(({ waits }) => waits).flatMap(inputsOf));
  return failing.filter((path) => path.waits.length > 0 || !testsOf(path).some((test) => delayInputs.has(valueFoundEmpty(unit, test))));
}

/** The `delay` of a false `delay > 0`, `delay !== undefined` or `delay`, or of a true `delay === 0`. */
function valueFoundEmpty(unit: FileUnit, { value, truth }: Atom): ValueId | undefined {
  const test = unit.value(value);
  if (test?.kind !== 'binary') return truth ? undefined : value;
  const right = unit.value(test.right);
  const comparesWithEmpty = right?.kind === 'undefined' || (right?.kind === 'constant' && (right.value === 0 || right.value === null));
  const operators = truth ? ['<=', '==', '==='] : ['>', '>=', '!=', '!=='];
  return comparesWithEmpty && operators.includes(test.operator) ? test.left : undefined;
}

/** `if (this.delay === 0) open(); else setTimeout(open, this.delay);`, where failures increase `this.delay`. */
export function skipsWaitInitially({ program, iteration, scope }: RetryPaths, path: Path): boolean {
  return testsOf(path).some(({ value, truth }) => {
    const test = scope.unit.value(value);
    if (test?.kind !== 'binary' || scope.unit.value(test.left)?.kind !== 'member') return false;
    const right = scope.unit.value(test.right);
    const operators = truth ? ['==', '==='] : ['>', '!=', '!=='];
    if (right?.kind !== 'constant' || right.value !== 0 || !operators.includes(test.operator)) return false;
    const change = changeOf(program, { ...scope, id: test.left }, iteration);
    return change !== undefined && change.decreases !== true;
  });
}

/** `if (options.delay) await sleep(options.delay)`, for a caller that passes no delay. Without the guard, a default may apply. */
export function callerOmitsDelay({ program, scope }: RetryPaths, path: Path): boolean {
  const isUnset = (ref: Ref | undefined): boolean => ref !== undefined && program.evaluate(ref).is === 'undefined';
  const requiresUnsetValue = ({ value, truth }: Atom): boolean => {
    // The guard requires the value that its other branch finds empty.
    const id = valueFoundEmpty(scope.unit, { value, truth: !truth });
    return id !== undefined && isUnset({ ...scope, id });
  };
  if (scope.frame === undefined || !testsOf(path).some(requiresUnsetValue)) return false;
  return path.waits.every((id) => {
    const waits = waitsOf(program, { ...scope, id });
    return waits.length > 0 && waits.every(({ duration }) => isUnset(duration));
  });
}
