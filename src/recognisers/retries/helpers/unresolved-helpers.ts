/**
 * Builds a site for `retry(() => charge(order), { retries: 3 })` where the helper's code is unresolved. The call shows what is
 * repeated. The delay, the jitter and whether the limit works remain unknown.
 */
import { ATTEMPT_COUNT_OPTION, GENERAL_RETRY_HELPER, SCHEDULE_OPTION } from '../../../link/heuristics/index.ts';
import { literalMembers, locate, type FileUnit } from '../../../link/ir/index.ts';
import type { RetryConstruct, Unknown } from '../../../link/program-facts.ts';
import { sitesAt } from '../../../link/query/index.ts';
import { argumentsFrom, callees, calleeText, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { isUnresolvedCallee } from '../../../models/summaries/index.ts';
import { hasPollIntervalOption } from '../conditions/names.ts';
import { effectsOfFunction } from '../effects/effects.ts';
import { isPollingCallback } from '../options/retried-code.ts';

export function unresolvedHelperRetries(program: Program, unit: FileUnit): readonly RetryConstruct[] {
  const candidates = unit.facts.calls.filter((call) => !call.construct && GENERAL_RETRY_HELPER.test(unit.callName(call)));
  return sitesAt(unit, candidates, (call) => describeCall(program, { unit, call }) ?? []);
}

function describeCall(program: Program, ref: CallRef): RetryConstruct | undefined {
  if (!callees(program, ref).every(isUnresolvedCallee) || hasPollIntervalOption(ref)) return undefined;
  const given = argumentsFrom(program, ref, 0);
  const callback = given.find((value) => value.is === 'function');
  if (callback === undefined || isPollingCallback(program, callback)) return undefined;
  const effects = effectsOfFunction(program, callback);
  const options = given.filter((value) => value !== callback).flatMap((value, index) => optionsIn(program, value, index));
  if (effects.runs.length === 0 || options.some(disablesRetries)) return undefined;
  const what = calleeText(ref.unit, ref.call);
  const unresolved: Unknown = { kind: 'unknown', reason: `${what} could not be resolved` };
  // A callback with parameters may receive a transaction, a key or a function that stops the retries.
  const takesContext = (callback.unit.function(callback.function)?.parameters.length ?? 0) > 0;
  return {
    location: locate(ref.unit, ref.call.span),
    form: 'helper',
    what,
    attempts: unresolved,
    delay: unresolved,
    jitter: unresolved,
    purpose: 'remote',
    lifetime: 'request',
    retries: requestsPlainRetries(options) && !takesContext ? 'unknown' : 'listed',
    ...effects,
    related: [],
  };
}

/** The key is empty if it is unresolved. */
interface Option {
  readonly key: string;
  readonly value: Abstract;
}

/** Bare numbers are read as in `retry(fn, attempts, delay)`. */
function optionsIn(program: Program, value: Abstract, position: number): readonly Option[] {
  if (value.is === 'constant' && typeof value.value === 'number') return [{ key: position === 0 ? 'attempts' : 'delay', value }];
  if (value.is !== 'object') return [{ key: '', value }];
  return literalMembers(value.ref.unit, value.ref.id).map((member) =>
    member.kind === 'property' ? { key: member.key, value: program.property(value, member.key) } : { key: '', value },
  );
}

/** `retries: 0` or `attempts: 1`. */
function disablesRetries({ key, value }: Option): boolean {
  return ATTEMPT_COUNT_OPTION.test(key) && value.is === 'constant' && Number(value.value) <= (/retr/i.test(key) ? 0 : 1);
}

/** There is a count, and no option that may select the errors or supply an idempotency key. */
function requestsPlainRetries(options: readonly Option[]): boolean {
  const others = options.filter(({ key }) => !ATTEMPT_COUNT_OPTION.test(key));
  return others.length < options.length && others.every(({ key }) => SCHEDULE_OPTION.test(key));
}
