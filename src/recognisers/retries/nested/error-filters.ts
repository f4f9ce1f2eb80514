/** Decides whether an outer retry repeats the kind of failure that an inner call produces. If not, their attempts do not multiply. */
import { factsOf } from '../../../link/callgraph/index.ts';
import { CONTENT_ERROR, ERROR_CLASS_NAME } from '../../../link/heuristics/index.ts';
import { rootOf, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { returnsOf, type FunctionValue, type Program } from '../../../link/values/index.ts';
import type { Outgoing } from '../../../models/summaries/index.ts';
import { errorsNamed, pathsAdmitOnly, predicateAdmitsOnly } from '../conditions/admitted-errors.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { functionsInArgumentsAndOptions } from '../helpers/error-filters.ts';
import type { CodeLayer } from './layer.ts';

/** Whether a failure of the library operation can take one of the failure paths of a hand-written retry. */
export function pathsHandleFailureOf(
  program: Program,
  unit: FileUnit,
  failurePaths: readonly Path[],
  { library, operation }: Outgoing['callee'],
): boolean {
  const reportsFailureInResponse = operation.is === 'remote-call' && operation.failureIn !== undefined;
  // `if (!response.ok)` never sees an exception. Code in between that converts one into a response is not followed.
  return failurePaths.some((path) =>
    path.failure?.by === 'test' ? reportsFailureInResponse : librariesOfTestedErrors(program, unit, path).every((id) => id === library.id),
  );
}

/** A path behind `error instanceof HTTPError` handles only the errors of the library that exports the class. */
function librariesOfTestedErrors(program: Program, unit: FileUnit, path: Path): readonly string[] {
  return testsOf(path).flatMap(({ value, truth }) => {
    const test = unit.value(value);
    const specifier = truth && test?.kind === 'binary' && test.operator === 'instanceof' ? importedFrom(unit, test.right) : undefined;
    const resolved = specifier === undefined ? undefined : program.binder.resolve(unit.path, specifier);
    if (resolved?.kind !== 'package' || !program.catalog.knowsPackage(resolved.name)) return [];
    const version = program.binder.packageVersion(unit.path, resolved.alias ?? resolved.name);
    return program.catalog.library(resolved.name, version)[0]?.id ?? [];
  });
}

function importedFrom(unit: FileUnit, id: ValueId): string | undefined {
  const root = unit.value(rootOf(unit.facts, id));
  return root?.kind === 'import' ? root.specifier : undefined;
}

const BAD_CONTENT = errorsNamed((word) => ERROR_CLASS_NAME.test(word) && CONTENT_ERROR.test(word));

/** `retryIf: (error) => error instanceof ValidationError` retries unusable content, and leaves transport failures to other layers. */
export function retriesOnlyContentErrors(program: Program, { unit, call, paths }: CodeLayer): boolean {
  if (paths !== undefined && pathsAdmitOnly(program, BAD_CONTENT, paths, paths.failurePaths)) return true;
  if (call === undefined) return false;
  // A predicate takes the error as its one parameter, whereas the retried callback takes none.
  return functionsInArgumentsAndOptions(program, { unit, call })
    .filter((fn) => factsOf(fn)?.parameters.length === 1)
    .some((predicate) => predicateAdmitsOnly(program, BAD_CONTENT, predicate));
}

/** The returned expression of a function with exactly one `return`. */
export function soleReturnValue(program: Program, fn: FunctionValue): ValueId | undefined {
  const facts = factsOf(fn);
  const returns = facts === undefined ? [] : returnsOf(program, facts);
  return returns.length === 1 ? returns[0]?.value : undefined;
}
