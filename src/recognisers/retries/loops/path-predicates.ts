/** Simple questions about one control-flow path, which the recognisers of all hand-written retries share. */
import type { ValueId } from '../../../link/ir/index.ts';
import { testsOf, type Path } from '../conditions/path.ts';

/** The path includes a known delay, such as `await sleep(1000)`. */
export function hasDelay({ waits }: Path): boolean {
  return waits.length > 0;
}

/** The path includes neither a known delay nor an unresolved call that could be one. */
export function isImmediate({ waits, possibleWaits }: Path): boolean {
  return waits.length === 0 && possibleWaits.length === 0;
}

export function isFailurePath({ failure }: Path): boolean {
  return failure !== undefined;
}

/** The failure is an exception that a `catch` clause handles. */
export function isCatchPath({ failure }: Path): boolean {
  return failure?.by === 'catch';
}

/** The failure is a lock that another process holds: `if (!acquired) continue`. */
export function isContentionPath({ failure }: Path): boolean {
  return failure?.by === 'test' && failure.contention;
}

/** Removes conditions from the path, so that they are not mistaken for a bound on the attempts. */
export function withoutConditions(path: Path, isRemoved: (condition: ValueId) => boolean): Path {
  const isKept = testsOf(path).map(({ value }) => !isRemoved(value));
  return { ...path, tests: path.tests.filter((_, index) => isKept[index]) };
}
