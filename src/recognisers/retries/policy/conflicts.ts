/** Whether a retry repeats after a conflict with another writer. No service is down then, so a few quick attempts are acceptable. */
import { factsOf, type FunctionRef } from '../../../link/callgraph/index.ts';
import { search } from '../../../link/dataflow/index.ts';
import { CONFLICT_ERROR, ROLLBACK_ERROR, ROW_VERSION_FIELD } from '../../../link/heuristics/index.ts';
import {
  argumentId,
  atomsOf,
  callsIncludingCallbacks,
  functionBody,
  guardsOf,
  isInCatch,
  literalProperties,
} from '../../../link/ir/index.ts';
import type { Atom, CallEvent, FileUnit, ValueId } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { projectCallees, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { keywordsIn } from '../../../models/keywords/index.ts';
import { outcomeOfTest } from '../attempts/failure-test.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { failureKeywords, isPositiveMatch } from '../conditions/keywords.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { retriesLostClaim } from './lost-claims.ts';

type ClassValue = Extract<Abstract, { is: 'class' }>;

export function retriesWriteConflict(program: Program, unit: FileUnit, retried: readonly CallEvent[], failing: readonly Path[]): boolean {
  const isConflict = (path: Path): boolean =>
    failureKeywords(program, unit, path).some((word) => CONFLICT_ERROR.test(word)) ||
    catchesStateError(program, unit, path, retried) ||
    retriesLostClaim(program, unit, path, retried);
  return (failing.length > 0 && failing.every(isConflict)) || retried.some((call) => isVersionedWrite(unit, call));
}

/** Sets `rolledBack` if a path tests for an error, such as a deadlock, after which the database aborts the transaction. */
export function rollbackFacts(program: Program, unit: FileUnit, failing: readonly Path[]): Pick<RetryConstruct, 'rolledBack'> {
  return failing.some((path) => failureKeywords(program, unit, path).some((word) => ROLLBACK_ERROR.test(word))) ? { rolledBack: true } : {};
}

/** Optimistic locking: `updateMany({ where: { id, version: row.version }, data })`. */
function isVersionedWrite(unit: FileUnit, call: CallEvent): boolean {
  const query = literalProperties(unit, argumentId(call, 0));
  const where = literalProperties(unit, query.find(({ key }) => key === 'where')?.value);
  const checksVersion = where.some(({ key, value }) => ROW_VERSION_FIELD.test(key) && unit.value(value)?.kind === 'member');
  return checksVersion && query.some(({ key }) => key === 'data');
}

/** `if (error instanceof SeatTaken) continue;`, where the retried calls throw that class only for the state of the data. */
function catchesStateError(program: Program, unit: FileUnit, path: Path, retried: readonly CallEvent[]): boolean {
  if (path.failure?.by !== 'catch') return false;
  const errorClasses = testsOf(path).flatMap(({ value, truth }) => (truth ? testedProjectClass(program, unit, value) : []));
  return errorClasses.some((type) => {
    const constructions = retried.flatMap((call) => reachableConstructions(program, { unit, call }, type));
    return constructions.length > 0 && constructions.every((construction) => isThrownForState(program, construction));
  });
}

/** The class in `error instanceof SeatTaken`, if the project declares it. */
function testedProjectClass(program: Program, unit: FileUnit, test: ValueId): readonly ClassValue[] {
  const value = unit.value(test);
  if (value?.kind !== 'binary' || value.operator !== 'instanceof' || !dependsOnError(unit, value.left)) return [];
  const type = program.evaluate({ unit, id: value.right });
  return type.is === 'class' ? [type] : [];
}

/** Every `new SeatTaken()` that a call can reach in the call graph. */
function reachableConstructions(program: Program, from: CallRef, type: ClassValue): readonly CallRef[] {
  const callsOf = ({ unit, function: id }: FunctionRef): CallRef[] => callsIncludingCallbacks(unit, id).map((call) => ({ unit, call }));
  const targetsOf = (ref: CallRef): readonly FunctionRef[] => projectCallees(program, ref);
  const { visited } = search(targetsOf(from), {
    next: (fn) => callsOf(fn).flatMap(targetsOf),
    key: factsOf,
  });
  return [from, ...visited.flatMap(callsOf)].filter((ref) => isConstructionOf(program, ref, type));
}

function isConstructionOf(program: Program, { unit, call }: CallRef, type: ClassValue): boolean {
  if (!call.construct) return false;
  const constructed = program.evaluate({ unit, id: call.callee });
  return constructed.is === 'class' && constructed.unit === type.unit && constructed.class === type.class;
}

/** `if (response.status === 409) throw new SeatTaken()`, or a guard that involves no failure, such as `if (seat.owner)`. */
function isThrownForState(program: Program, { unit, call }: CallRef): boolean {
  const guards = guardsOf(functionBody(unit, call.function), call, { earlyExits: false }).flatMap(({ test, wanted }) =>
    atomsOf(unit.facts, test, wanted),
  );
  if (guards.length === 0) return false;
  if (guards.some((guard) => matchesStateError(program, unit, guard))) return true;
  return (
    !isInCatch(unit, call) &&
    !guards.some(({ value: test, truth }) => dependsOnError(unit, test) || outcomeOfTest(program, unit, test, truth)?.kind === 'failed')
  );
}

/** Not Found, Conflict, Gone and Precondition Failed describe the resource, not the health of the service. */
const STATE_STATUS = /^(404|409|410|412)$/;

function matchesStateError(program: Program, unit: FileUnit, guard: Atom): boolean {
  return (
    isPositiveMatch(unit, guard) &&
    keywordsIn(program, unit, guard.value).some((word) => STATE_STATUS.test(word) || CONFLICT_ERROR.test(word))
  );
}
