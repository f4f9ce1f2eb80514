/** Decides whether a loop changes a variable or a collection between a failed attempt and the next one. */
import { FAILURE_COUNTER, ITERATION_STATE } from '../../../link/heuristics/index.ts';
import { atomsOf, contains, endsInReturnOrThrow, innerBlocks, isRegion, methodCalls, nodesIn } from '../../../link/ir/index.ts';
import type { BindingId, Block, FileUnit, LoopRegion, Node, Span, ValueId } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import type { Expression } from '../conditions/expressions.ts';
import { changeOf } from '../iterations/changes.ts';
import { variableName, variableWritten, writesInLoop } from './loop-facts.ts';
import { includesFailureTest, type Loop, type LoopPaths } from './loop.ts';
import { hasDelay } from './path-predicates.ts';
import { isCounterStep } from './recursive-arguments.ts';
import type { RepeatedCode } from './same-operation.ts';

/** In `try { await send(nonce); nonce += 1; break; }`, every attempt uses the same nonce. */
export function changesOnlyOnExit(unit: FileUnit, region: LoopRegion, variable: BindingId): boolean {
  const writeCount = writesInLoop({ unit, region }, variable).length;
  return writeCount > 0 && nodesBeforeExit(region.body).filter((node) => variableWritten(node) === variable).length === writeCount;
}

/** The straight-line code between the last `await` and a `return` or `break`. Inner loops and switches have their own `break`. */
function nodesBeforeExit(block: Block): readonly Node[] {
  const last = block.at(-1);
  const exitsLoop = last?.kind === 'return' || (last?.kind === 'break' && last.label === undefined);
  const tailStart = block.findLastIndex((node) => isRegion(node) || node.kind === 'await' || node.kind === 'yield') + 1;
  const nested = block.flatMap((node) => (node.kind === 'try' || node.kind === 'branch' ? innerBlocks(node).flatMap(nodesBeforeExit) : []));
  return exitsLoop ? [...block.slice(tailStart), ...nested] : nested;
}

/**
 * Finds `text` in `catch (error) { if (isTooLong(error)) { text = half(text); continue; } }`: other errors repeat the request.
 * A loop with a delay is skipped, because the branch would be mistaken for a retry without that delay.
 */
export function changedForSomeErrors(loop: Loop, { failurePaths }: LoopPaths): ReadonlySet<BindingId> {
  const last = loop.region.body.at(-1);
  const catchBody = last?.kind === 'try' ? last.catch?.body : undefined;
  if (catchBody === undefined || endsInReturnOrThrow(catchBody) || failurePaths.some(hasDelay)) return new Set();
  const guards = catchBody
    .filter((node) => node.kind === 'branch')
    .filter((node) => node.else.length === 0 && node.then.at(-1)?.kind === 'continue');
  return new Set(
    nodesIn(guards)
      .flatMap((node) => variableWritten(node) ?? [])
      .filter((variable) => writesInLoop(loop, variable).every(({ span }) => guards.some((guard) => contains(guard.span, span)))),
  );
}

/** Matches `catch { code = randomCode(); }`, `if (!saved) draft = await load(id)`, and a template string assigned in the loop. */
export function isReplacedAfterFailure(program: Program, unit: FileUnit, region: LoopRegion, variable: BindingId): boolean {
  const failureBranches = nodesIn([region])
    .filter((node) => node.kind === 'branch')
    .filter((branch) => branch.else.length === 0 && includesFailureTest(program, unit, atomsOf(unit.facts, branch.test, true)));
  const failureHandlers = [...catchSpans(region), ...failureBranches.map(({ span }) => span)];
  return writesInLoop({ unit, region }, variable).some((write) => {
    const kind = unit.value(write.value)?.kind;
    const isBookkeeping = kind === 'constant' || kind === 'undefined' || kind === 'caught' || isCounterStep(unit, write.value);
    return kind === 'template' || (!isBookkeeping && failureHandlers.some((span) => contains(span, write.span)));
  });
}

/** The values of the assignments that a failure cannot skip: they are in no inner block, and follow no `continue`. */
export function assignedInEveryIteration(unit: FileUnit, region: LoopRegion, variable: BindingId): readonly ValueId[] {
  const maySkip = (node: Node, write: Span): boolean =>
    node.kind === 'continue' ? node.span[1] <= write[0] : isRegion(node) && contains(node.span, write);
  return writesInLoop({ unit, region }, variable)
    .filter(({ span }) => !nodesIn(region.body).some((node) => maySkip(node, span)))
    .map(({ value }) => value);
}

/** `catch { port++; }` selects the next candidate. A variable that is named as a counter does not. */
export function isAdvancedAfterFailure(unit: FileUnit, region: LoopRegion, variable: BindingId): boolean {
  const name = variableName(unit, variable);
  if (ITERATION_STATE.test(name) || FAILURE_COUNTER.test(name)) return false;
  const clauses = catchSpans(region);
  return writesInLoop({ unit, region }, variable).every(({ span }) => clauses.some((clause) => contains(clause, span)));
}

function catchSpans(region: LoopRegion): readonly Span[] {
  return nodesIn([region]).flatMap((node) => (node.kind === 'try' && node.catch !== undefined ? [node.catch.span] : []));
}

/** An empty `new Map()` or `new Set()` inside the loop holds only the data of the current iteration. */
export function isCollectionPerIteration({ unit, region }: RepeatedCode, id: ValueId): boolean {
  const creation = unit.callOf(id);
  if (region === undefined || creation?.construct !== true || creation.arguments.length > 0) return false;
  const type = unit.callee(creation);
  return type?.kind === 'global' && /^(Map|Set)$/.test(type.name) && contains(region.span, creation.span);
}

/** Matches `messages.push(correction)` on an array from outside the loop. `errors.push(error)` does not count. */
export function growsInLoop({ unit, region }: RepeatedCode, array: ValueId): boolean {
  const literal = unit.value(array);
  if (region === undefined || literal === undefined || contains(region.span, literal.span)) return false;
  return methodCalls(unit, 'push').some(
    ({ call, object }) => object === array && contains(region.span, call.span) && unit.argument(call, 0)?.kind !== 'caught',
  );
}

/** Matches `query` in `for (const filter of filters) { query.filter = filter; … }`. */
export function storesLoopElement({ unit, region }: RepeatedCode, object: ValueId): boolean {
  return unit.writesTo(object).some(({ event }) => {
    const assigned = unit.value(event.value);
    return assigned?.kind === 'element' && assigned.of === region?.over;
  });
}

/** Matches `hosts[this.next]`, where the repeated code increments `this.next`. */
export function hasAdvancingIndex(program: Program, { unit, iteration, region }: RepeatedCode, access: Expression<'member'>): boolean {
  if (typeof access.property === 'string') return false;
  const index = unit.value(access.property);
  if (index?.kind !== 'member' || changeOf(program, { unit, id: access.property }, iteration)?.kind !== 'added') return false;
  return [...unit.index.memberWrites.values()]
    .flat()
    .filter(({ property }) => property === index.property)
    .some((write) => {
      if (region !== undefined) return contains(region.span, write.event.span);
      // In a recursion, the write must be in a function that contains the access.
      return contains(unit.function(write.function)?.span ?? write.event.span, access.span);
    });
}
