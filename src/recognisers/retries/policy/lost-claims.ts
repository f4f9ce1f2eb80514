/** Recognises a retry that looks for another row after a competitor has claimed the one that it had picked. */
import { callsBehind } from '../../../link/dataflow/index.ts';
import { argumentIds, callsWithin, contains, enclosing, enclosingTries, EXPRESSION, functionBody } from '../../../link/ir/index.ts';
import { atomsOf, guardsOf, isInCatch, OBJECT, type Atom, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import type { CallRef, Program } from '../../../link/values/index.ts';
import { callsRejectedBy, claimOf, mayBeSameStore, normaliseColumnName, sideEffectsOfCalls } from '../../../models/side-effects/index.ts';
import type { ReachedEffect, SideEffect } from '../../../models/side-effects/index.ts';
import { outcomeOfTest } from '../attempts/failure-test.ts';
import { impliesEquality } from '../conditions/admitted-errors.ts';
import { dependsOnError } from '../conditions/error-dependence.ts';
import { testsOf, type Path } from '../conditions/path.ts';

/**
 * `const row = await findFree(); try { await claim(row.id); } catch (error) { if (error.code === TAKEN) return next(); }`, where `claim`
 * throws that code only if its conditional write matches no row. Without the new read, the same claim would be lost forever.
 */
export function retriesLostClaim(program: Program, unit: FileUnit, path: Path, retried: readonly CallEvent[]): boolean {
  const codes = path.failure?.by === 'catch' ? testsOf(path).flatMap((test) => requiredCode(program, unit, test) ?? []) : [];
  if (codes.length === 0) return false;
  const { effects } = sideEffectsOfCalls(
    program,
    retried.map((call) => ({ unit, call })),
  );
  return codes.some((code) => {
    const uses = effects.flatMap(({ hops, effect }) => [...hops, effect.ref]).flatMap((ref) => callsGivenCode(program, ref, code));
    const claims = effects.filter((write) => uses.some((use) => reportsMiss(program, use, write)) && picksRowAgain(program, write));
    return uses.length > 0 && uses.every((use) => claims.some((write) => reportsMiss(program, use, write)));
  });
}

/** The text in `error.code === 'TAKEN'`. */
function requiredCode(program: Program, unit: FileUnit, { value, truth }: Atom): string | undefined {
  const test = unit.value(value);
  if (test?.kind !== 'binary' || !impliesEquality(test.operator, truth) || !dependsOnError(unit, value)) return undefined;
  const code = [test.left, test.right].map((id) => program.evaluate({ unit, id })).find((side) => side.is === 'constant');
  return typeof code?.value === 'string' ? code.value : undefined;
}

/** `new Refusal(code)` and `Object.assign(error, { code })` in the function of the call. */
function callsGivenCode(program: Program, { unit, call }: CallRef, code: string): readonly CallRef[] {
  const hasCode = (id: ValueId): boolean => {
    const literal = unit.value(id);
    if (literal?.kind === 'object') return literal.members.some((member) => member.kind === 'property' && hasCode(member.value));
    const value = program.evaluate({ unit, id });
    return value.is === 'constant' && value.value === code;
  };
  return callsWithin(unit, call.function)
    .filter((one) => argumentIds(one).some(hasCode))
    .map((one) => ({ unit, call: one }));
}

/** Whether `use` runs under a test of the write's result that concerns no failure, and the function then throws after a miss. */
function reportsMiss(program: Program, { unit, call: use }: CallRef, write: ReachedEffect): boolean {
  const { ref, operation, callee } = write.effect;
  const isWriteBesideUse = ref.unit === unit && ref.call.function === use.function && operation !== 'read';
  if (!isWriteBesideUse || callee.library.category !== 'database') return false;
  const mayHideFailure = isInCatch(unit, use) || enclosingTries(unit, ref.call).some((region) => region.catch !== undefined);
  const guards = guardsOf(functionBody(unit, use.function), use).flatMap(({ test, wanted }) => atomsOf(unit.facts, test, wanted));
  const testsResult = guards.some(({ value }) => callsBehind(unit, value, { edges: EXPRESSION }).includes(ref.call));
  const testsFailure = guards.some(({ value, truth }) => outcomeOfTest(program, unit, value, truth)?.kind === 'failed');
  return !mayHideFailure && testsResult && !testsFailure && callsRejectedBy(program, claimOf(program, write)).length > 0;
}

/** Whether each attempt passes the claim something that it has just read from the same table, where a taken row is left out. */
function picksRowAgain(program: Program, { effect: write, hops: [claim] }: ReachedEffect): boolean {
  if (claim === undefined) return false;
  const { unit, call } = claim;
  const loop = enclosing(unit, call).findLast(({ region }) => region.kind === 'loop')?.region;
  const inputs = callsBehind(unit, argumentIds(call), { edges: [...EXPRESSION, ...OBJECT] })
    .filter((input) => input.function === call.function && (loop === undefined || contains(loop.span, input.span)))
    .map((input) => ({ unit, call: input }));
  const { effects } = sideEffectsOfCalls(program, inputs);
  const reads = effects.filter(({ effect }) => effect.operation === 'read' && mayBeSameStore(effect.resource, write.resource));
  const taken = columnsShowingClaim(write);
  return reads.some(({ effect }) => effect.filter.some(({ column }) => taken.includes(column)));
}

/** The columns that a claim sets or, if those are not seen, tests. One that it only tests, such as the tenant, is the same afterwards. */
function columnsShowingClaim({ statement, filter }: SideEffect): readonly string[] {
  const written = statement.written.map(({ name }) => normaliseColumnName(name));
  return (written.length > 0 ? written : filter.map(({ column }) => column)).filter((column) => column !== 'id');
}
