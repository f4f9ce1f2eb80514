/** Recognises a retry that cannot happen, because it waits for the errors of a library that the retried calls do not use. */
import type { LibraryFacts } from '../../../catalog/schema.ts';
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { reachOfCall } from '../../../models/calls/index.ts';
import { testsOf, type Path } from '../conditions/path.ts';

/** `if (isAxiosError(error)) return load(id);` around a call of Stripe. An SDK whose errors are unknown may pass on those of axios. */
export function catchesOnlyForeignErrors(
  program: Program,
  unit: FileUnit,
  failurePaths: readonly Path[],
  retriedCalls: readonly CallEvent[],
): boolean {
  const owners = failurePaths.map((path) => ownerOfCaughtError(program, unit, path));
  if (retriedCalls.length === 0 || !owners.every((owner) => owner !== undefined)) return false;
  const cannotThrow = ({ baseError = 'unknown' }: LibraryFacts): boolean =>
    baseError === 'none' ||
    (baseError !== 'unknown' && baseError.names.every((name) => !owners.some((id) => id === ownerOf(program, name))));
  return retriedCalls.every((call) => {
    const { calls, complete } = reachOfCall(program, { unit, call });
    return complete && calls.length > 0 && calls.every(({ callee }) => cannotThrow(callee.library));
  });
}

/** The id of the library whose type guard or error class the path requires. */
function ownerOfCaughtError(program: Program, unit: FileUnit, path: Path): string | undefined {
  return testsOf(path).flatMap(({ value, truth }) => {
    const test = unit.value(value);
    const call = unit.callOf(value);
    const name = test?.kind === 'binary' && test.operator === 'instanceof' ? unit.identifier(test.right) : unit.callName(call);
    return (truth ? ownerOf(program, name ?? '') : undefined) ?? [];
  })[0];
}

function ownerOf(program: Program, name: string): string | undefined {
  return program.catalog.terms('own-error').get(name)?.id;
}
