/** Explains a path that skips a wait, such as one that is guarded by its own duration: `if (delay > 0) await sleep(delay)`. */
import { sourcesOf } from '../../../link/dataflow/index.ts';
import { contains, EXPRESSION, functionBody, guardsAtSpan, isLiteral } from '../../../link/ir/index.ts';
import type { Atom, BindingFacts, CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import { projectCallees, type Ref } from '../../../link/values/index.ts';
import { readsClock } from '../../../models/clock/index.ts';
import { waitsOf } from '../../../models/sleep/index.ts';
import { catchClausesOn, hasTestOutcome, testsOf, type Path } from '../conditions/path.ts';
import { changeOf, isSameObject } from '../iterations/changes.ts';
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

/** `if (this.closedUntil > Date.now()) await sleep(…)` is not skipped after a failure that sets `this.closedUntil`. */
export function skipsStoredPause(retry: RetryPaths, path: Path): boolean {
  const { program, scope, failing } = retry;
  const { unit } = scope;
  return testsOf(path).some(({ value: test, truth }) => {
    const guardsPause = failing.some((other) => other.waits.length > 0 && hasTestOutcome(unit.facts, other, test, !truth));
    if (!guardsPause) return false;
    const startsPause = ({ value }: Write): boolean =>
      readsClock(program, { ...scope, id: test }) || (!truth && isLiteral(unit, value, true));
    const writes = sourcesOf(unit, test, { edges: EXPRESSION }).ids.flatMap((id) => writesOf(unit, id));
    return writes.some((write) => startsPause(write) && followsFailure(retry, path, write));
  });
}

type Write = Pick<BindingFacts['writes'][number], 'function' | 'span'> & { readonly value: ValueId | undefined };

/** The assignments to the variable or field that the value reads. */
function writesOf(unit: FileUnit, id: ValueId): readonly Write[] {
  const read = unit.value(id);
  if (read?.kind === 'variable' || read?.kind === 'merge') return unit.binding(read.binding)?.writes ?? [];
  if (read?.kind !== 'member') return [];
  return [...unit.index.memberWrites]
    .flatMap(([object, writes]) => (isSameObject(unit, object, read.object) ? writes : []))
    .flatMap(({ property, event, function: id }) =>
      property === read.property ? [{ function: id, span: event.span, value: event.value }] : [],
    );
}

/** Whether the path makes the write after its failure, itself or in a function that it calls. */
function followsFailure({ program, scope: { unit } }: RetryPaths, path: Path, write: Write): boolean {
  const isOnPath = ({ function: id, span }: Omit<Write, 'value'>): boolean => {
    const guards = guardsAtSpan(functionBody(unit, id), span);
    const isInHandler =
      catchClausesOn([path]).some((clause) => contains(clause, span)) || (path.failure?.by === 'test' && guards.length > 0);
    return isInHandler && guards.every(({ test, wanted }) => hasTestOutcome(unit.facts, path, test, wanted));
  };
  const callsWriter = (call: CallEvent): boolean =>
    projectCallees(program, { unit, call }).some((callee) => callee.unit === unit && callee.function === write.function);
  const namesakes = unit.index.callsNamed.get(unit.function(write.function)?.name ?? '') ?? [];
  return isOnPath(write) || namesakes.some((call) => isOnPath(call) && call.function !== write.function && callsWriter(call));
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
