/**
 * Exempts nested retries where the inner code marks its error as final and the outer retry respects the mark.
 * Inner: `catch (error) { error.final = true; throw error; }` or `throw new GaveUp()`.
 * Outer: `if (error.final) throw error` or `if (error instanceof GaveUp) throw error`.
 */
import { atomsOf, enclosing, exitsOf, functionBody, guardsOf, isBefore, nodesIn } from '../../../link/ir/index.ts';
import type { Atom, Block, FileUnit, ValueId, WriteEvent } from '../../../link/ir/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { testsOf } from '../conditions/path.ts';
import { catchBodiesFor } from '../loops/call-facts.ts';
import type { CodeLayer } from './layer.ts';

/** A `throw` statement, with the body of its function. */
interface ThrowSite {
  readonly unit: FileUnit;
  readonly body: Block;
  readonly exit: Extract<Block[number], { kind: 'throw' }>;
}

/** Whether a `catch` around the call throws only errors that the outer layer does not retry. */
export function throwsFinalError(program: Program, { paths }: CodeLayer, ref: CallRef): boolean {
  if (paths === undefined) return false;
  const blocksEveryPath = (fails: (condition: Atom) => boolean): boolean => paths.failurePaths.every((path) => testsOf(path).some(fails));
  // The thrown error contradicts a condition on each path to the outer layer's next attempt.
  const isMarked = (thrown: ThrowSite): boolean =>
    blocksEveryPath(({ value, truth }) => evaluateMarkTest(program, paths.unit, value, thrown) === !truth);
  // The `throw` only passes on an error that has the mark.
  const isAlreadyMarked = (thrown: ThrowSite): boolean =>
    thrown.unit === paths.unit && blocksEveryPath((condition) => isThrownUnless(thrown, condition));
  return throwsPerCatch(ref).some(
    (throws) => throws.some(isMarked) && throws.every((thrown) => isMarked(thrown) || isAlreadyMarked(thrown)),
  );
}

/** For each `catch` around the call, its own throws and those after the enclosing loop, where an inner retry gives up. */
function throwsPerCatch({ unit, call }: CallRef): readonly (readonly ThrowSite[])[] {
  const body = functionBody(unit, call.function);
  const loopEnd = Math.min(...enclosing(unit, call).flatMap(({ region }) => (region.kind === 'loop' ? [region.span[1]] : [])));
  return catchBodiesFor({ unit, call }).map((catchBody) => {
    const afterLoop = exitsOf(body, ['throw']).filter(({ span }) => span[0] >= loopEnd);
    return [...exitsOf(catchBody, ['throw']), ...afterLoop].map((exit) => ({ unit, body, exit }));
  });
}

/** If both layers use the same helper, the inner `if (error.final) throw error` throws only what the outer one also rejects. */
function isThrownUnless({ unit, body, exit }: ThrowSite, condition: Atom): boolean {
  return (
    parseMarkTest(unit, condition.value) !== undefined &&
    guardsOf(body, exit)
      .flatMap((guard) => atomsOf(unit.facts, guard.test, guard.wanted))
      .some(({ value, truth }) => value === condition.value && truth !== condition.truth)
  );
}

/** A test of the caught error's class, or of one of its fields. */
type MarkTest = { readonly type: ValueId } | { readonly field: string; readonly accepts: (value: unknown) => boolean };

/** Matches `error instanceof GaveUp`, `error.final` and `error.retryable !== false`. */
function parseMarkTest(unit: FileUnit, id: ValueId): MarkTest | undefined {
  const test = unit.value(id);
  const subject = test?.kind === 'binary' ? unit.value(test.left) : test;
  if (test?.kind === 'binary' && test.operator === 'instanceof') return subject?.kind === 'caught' ? { type: test.right } : undefined;
  if (subject?.kind !== 'member' || typeof subject.property !== 'string' || unit.value(subject.object)?.kind !== 'caught') return undefined;
  if (test?.kind !== 'binary') return { field: subject.property, accepts: Boolean };
  const expected = unit.value(test.right);
  if (expected?.kind !== 'constant' || !/^[!=]==?$/.test(test.operator)) return undefined;
  return { field: subject.property, accepts: (value) => (value === expected.value) === test.operator.startsWith('=') };
}

/** The result of a test of the caught error for this thrown value, if it is known. */
function evaluateMarkTest(program: Program, unit: FileUnit, id: ValueId, thrown: ThrowSite): boolean | undefined {
  const test = parseMarkTest(unit, id);
  if (test === undefined) return undefined;
  if ('field' in test) {
    const mark = fieldAtThrow(program, thrown, test.field);
    return mark.is === 'constant' ? test.accepts(mark.value) : undefined;
  }
  const creation = thrown.unit.callOf(thrown.exit.value);
  const thrownType = creation && program.evaluate({ unit: thrown.unit, id: creation.callee });
  const type = program.evaluate({ unit, id: test.type });
  return thrownType?.is === 'class' && type.is === 'class' && thrownType.unit === type.unit && thrownType.class === type.class
    ? true
    : undefined;
}

/** The value that an assignment before the throw gives the field, or else the value that the error was created with. */
function fieldAtThrow(program: Program, { unit, body, exit }: ThrowSite, field: string): Abstract {
  const throwGuards = guardsOf(body, exit);
  const alwaysPrecedesThrow = (write: WriteEvent): boolean =>
    isBefore(write, exit) &&
    guardsOf(body, write).every(({ test, wanted }) => throwGuards.some((guard) => guard.test === test && guard.wanted === wanted));
  const write = nodesIn(body)
    .filter((node) => node.kind === 'write')
    .filter(({ target }) => target.kind === 'member' && target.object === exit.value && target.property === field)
    .findLast(alwaysPrecedesThrow);
  if (write?.value !== undefined) return program.evaluate({ unit, id: write.value });
  return program.property(program.evaluate({ unit, id: exit.value }), field);
}
