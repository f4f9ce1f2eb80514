/**
 * Is a library or a project helper configured to retry only safe failures? A failure is safe if the request was not carried out,
 * as with status 429, so that a retry duplicates nothing. `effects/error-filters.ts` classifies the conditions.
 */
import { REFUSAL_NAME } from '../../../link/heuristics/index.ts';
import { callsWithin, functionBody, stepsIn } from '../../../link/ir/index.ts';
import type { Abstract, Frame, FunctionValue, Program } from '../../../link/values/index.ts';
import { evaluateElements } from '../../../models/keywords/index.ts';
import { lookUpOption, type WrittenOptionValue } from '../../../models/settings/index.ts';
import {
  acceptsOnlySafeFailures,
  areSafeFailureCodes,
  guardsImplySafeFailure,
  pathsRetryOnlySafeFailures,
} from '../effects/error-filters.ts';
import { isFailureHiddenFromRetry } from '../effects/failure-visibility.ts';
import type { HelperPolicy } from '../helpers/helper-policy.ts';
import { unsplitOptionValues } from './config.ts';
import { bypassesMethodRules } from './library-rules.ts';
import type { OptionSource } from './retry-switch.ts';
import { optionSites, type OptionSite } from './site.ts';

export function optionsRetryOnlySafeFailures(program: Program, { facts, options }: OptionSite): boolean {
  const predicates = facts.predicate === undefined ? [] : lookUpOption(program, options, facts.predicate).written;
  if (predicates.length > 0 && predicates.every((predicate) => isSafeFailurePredicate(program, predicate))) return true;
  const hooks = unsplitOptionValues(program, options, facts.delay.hook);
  return hooks.length > 0 && hooks.every((hook) => hook.is === 'function' && throwsUnlessSafeFailure(program, hook));
}

/** Matches `retryStatusCodes: [429]`. Each list is taken from the nearest of the `sources` that sets it. Unresolved codes count as safe. */
export function listsOnlySafeFailures(program: Program, site: OptionSite, sources: readonly OptionSource[]): boolean {
  const isSafeList = (list: Abstract): boolean =>
    list.is !== 'array' ||
    evaluateElements(program, list.ref).every((code) => code.is !== 'constant' || areSafeFailureCodes([String(code.value)]));
  const isSafeAt = (path: string): boolean =>
    sources
      .map(({ options }) => unsplitOptionValues(program, options, path))
      .find((lists) => lists.length > 0)
      ?.every(isSafeList) === true;
  return site.facts.failureLists?.every(isSafeAt) === true && !bypassesMethodRules(program, site);
}

/** Matches `shouldRetry: (error) => error.status === 429`. An unresolved predicate counts too, which makes the verdict unknown. */
function isSafeFailurePredicate(program: Program, { value, ref }: WrittenOptionValue): boolean {
  if (value.is === 'function') return acceptsOnlySafeFailures(program, value);
  return value.is === 'unknown' || (ref !== undefined && REFUSAL_NAME.test(ref.unit.identifier(ref.id) ?? ''));
}

/** Matches `onFailedAttempt: (error) => { if (error.status !== 429) throw error; }`. */
function throwsUnlessSafeFailure(program: Program, hook: FunctionValue): boolean {
  // A step without a node is the end of the function.
  const normalExits = stepsIn(functionBody(hook.unit, hook.function)).filter(({ node }) => node === undefined || node.kind === 'return');
  return normalExits.every(({ passed: guards }) => guardsImplySafeFailure(program, hook, guards));
}

/** The same question for one call of a project helper, such as `withRetry(send, isThrottled)`. `frame` holds the call's arguments. */
export function helperRetriesOnlySafeFailures(
  program: Program,
  fn: FunctionValue,
  { paths, delegate }: HelperPolicy,
  frame: Frame | undefined,
): boolean {
  if (delegate !== undefined) {
    const { ref, callee, inner } = delegate;
    if (helperRetriesOnlySafeFailures(program, callee, inner, program.frame(callee, { ...ref, frame }))) return true;
  }
  if (paths !== undefined) return pathsRetryOnlySafeFailures(program, { unit: paths.unit, frame }, paths.failurePaths);
  // The helper delegates to a library. It can filter in the options, or in the closure that it passes:
  // `retry(async (bail) => { try { await task(); } catch (error) { if (isThrottled(error)) throw error; bail(error); } })`.
  const { unit } = fn;
  const calls = callsWithin(unit, fn.function).map((call) => ({ unit, call, frame }));
  const taskCalls = calls.filter(({ call }) => {
    const callee = unit.callee(call);
    return call.function !== fn.function && callee?.kind === 'parameter' && callee.function === fn.function;
  });
  if (taskCalls.length > 0 && taskCalls.every((ref) => isFailureHiddenFromRetry(program, ref))) return true;
  return calls.some((ref) => optionSites(program, ref).some((site) => optionsRetryOnlySafeFailures(program, site)));
}
