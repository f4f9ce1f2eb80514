/** Recognises a counter or delay that is reset before each attempt, instead of after a success. */
import { contains, enclosuresOf, isExit, nodesIn, type BindingFacts } from '../../../link/ir/index.ts';
import type { Expression } from '../conditions/expressions.ts';
import type { Iteration } from './iteration.ts';

/** Matches `failures = 0` in `try { failures = 0; await send(); } catch { failures++; }`. */
export function resetsBeforeAttempt({ unit, body, beforeAttempt }: Iteration, write: BindingFacts['writes'][number]): boolean {
  const repeated = body ?? beforeAttempt;
  const fn = unit.function(write.function);
  if (repeated === undefined || fn === undefined || unit.value(write.value)?.kind !== 'constant') return false;
  if (!contains(repeated, write.span) || !contains(fn.span, repeated)) return false;
  const nodes = nodesIn(fn.body).filter(({ span }) => contains(repeated, span));
  const reset = nodes.find((node) => node.kind === 'write' && contains(node.span, write.span));
  if (reset === undefined) return false;
  const mayFollowAttempt = nodes
    .slice(0, nodes.indexOf(reset))
    .some((node) => node.kind === 'call' || node.kind === 'await' || isExit(node));
  const isUnconditional = enclosuresOf(fn.body, reset).every(
    ({ region, block }) => contains(region.span, repeated) || (region.kind === 'try' && block === region.block),
  );
  return isUnconditional && !mayFollowAttempt;
}

/** Matches `this.failures`, given `connect() { this.failures = 0; this.socket = new WebSocket(url); … }`. */
export function isFieldResetBeforeAttempt(iteration: Iteration, { object, property }: Expression<'member'>): boolean {
  const owner = iteration.unit.value(object);
  const field = owner?.kind === 'this' ? iteration.unit.class(owner.class)?.fields.find(({ name }) => name === property) : undefined;
  return field?.writes.some((write) => resetsBeforeAttempt(iteration, write)) === true;
}
