/** The input that the analyses of attempts and delays share, and comparisons between failure paths. */
import type { Atom } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { encodeTest, type Path } from '../conditions/path.ts';
import type { Iteration } from '../iterations/iteration.ts';

/** The file of a retry. With a frame, the retry is analysed with the arguments of one caller. */
export type RetryScope = Pick<Ref, 'unit' | 'frame'>;

export interface RetryPaths {
  readonly program: Program;
  readonly iteration: Iteration;
  readonly scope: RetryScope;
  /** The paths that lead from a failed attempt to the next attempt. */
  readonly failing: readonly Path[];
}

/** Whether the path evaluates this condition with this result. */
export function takesBranch(path: Path, { value, truth }: Atom): boolean {
  return path.tests.includes(encodeTest(value, truth));
}

/** The failure paths on which the condition has the opposite result. If there are none, the opposite result ends the retry. */
export function oppositePaths(failing: readonly Path[], { value, truth }: Atom): readonly Path[] {
  return failing.filter((path) => takesBranch(path, { value, truth: !truth }));
}
