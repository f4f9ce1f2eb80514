/** Compares the HTTP statuses that two layers retry. Attempts multiply only for a failure that both retry. */
import type { RetryFacts } from '../../../catalog/schema.ts';
import type { Program } from '../../../link/values/index.ts';
import { StatusEvaluator, takesPath } from '../conditions/status-evaluator.ts';
import { unsplitOptionValues } from '../options/config.ts';
import { optionSites } from '../options/site.ts';
import type { CodeLayer } from './layer.ts';

/** False only if the layer is known not to retry it. Without a status, there was no response. */
type MayRetry = (status: number | undefined) => boolean;

const FAILURES = [undefined, ...Array.from({ length: 200 }, (_, index) => 599 - index)];

/** A filter that accepts no status at all tests something else, and proves nothing. */
export function retryDifferentFailures(outer: MayRetry, inner: MayRetry): boolean {
  return !FAILURES.some((status) => outer(status) && inner(status)) && FAILURES.some(outer) && FAILURES.some(inner);
}

export function retriedByCode(program: Program, { unit, call, paths }: CodeLayer): MayRetry {
  if (paths !== undefined) {
    return (status) => {
      const evaluator = new StatusEvaluator(program, status, (ref) => ref.unit.value(ref.id)?.kind === 'caught');
      return paths.failurePaths.some((path) => takesPath(evaluator, paths, path) !== false);
    };
  }
  const [site] = call === undefined ? [] : optionSites(program, { unit, call });
  const predicates = site === undefined ? [] : unsplitOptionValues(program, site.options, site.facts.predicate);
  return (status) =>
    predicates.length === 0 ||
    predicates.some((one) => one.is !== 'function' || StatusEvaluator.ofPredicate(program, status, one) !== false);
}

export function retriedByLibrary({ answers, clientErrors }: Partial<RetryFacts> = {}): MayRetry {
  if (answers !== undefined) return (status) => status !== undefined && answers.includes(status);
  return (status) => status === undefined || status >= 500 || clientErrors?.includes(status) !== false;
}
