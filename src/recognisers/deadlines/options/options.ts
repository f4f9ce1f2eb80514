/**
 * Decides which timeout the options of a call or client set. A "row" is the catalog's description of one timeout option; an option has
 * several rows if its meaning differs between versions of the library.
 */
import { fetchDispatcher, postgresSession } from '../../../catalog/index.ts';
import type { CallOptionsFactory, DeadlineFacts, DeadlineOption, LibraryFacts } from '../../../catalog/index.ts';
import { versionSatisfies } from '../../../link/bind/index.ts';
import {
  absent,
  argument,
  callees,
  choose,
  creationOptions,
  installedName,
  optionAt,
  possibleValuesOf,
  sqlText,
  truthOf,
} from '../../../link/values/index.ts';
import type { Abstract, CallRef, LibraryValue, Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { deadlineFacts } from '../model/callees.ts';
import { durationOutcome } from '../model/duration.ts';
import { absentOutcome, outcomeOfEach, strongest, type Outcome } from '../model/outcome.ts';
import { signalOutcome, timeoutCallOf } from '../timers/signals.ts';
import { destroysOnTimeout } from '../timers/timeout-listeners.ts';
import { returnedDeadline } from './call-options.ts';
import { injectedFetchOutcome } from './injected-fetch.ts';
import { isExcludedByType } from './parameter-types.ts';
import { absentIfNeverMentioned, comesFromOutsideRepository } from './unmentioned-options.ts';

/** The options that are passed to one call or client construction. */
export interface PassedOptions {
  readonly place: 'call' | 'client';
  readonly options: Abstract;
  readonly call: CallRef;
  readonly library: LibraryFacts | undefined;
  /** Treats options that come from a parameter as unresolved, instead of deferring to callers. */
  readonly ignoresCallers?: boolean;
}

/** Evaluates every applicable row, and returns the strongest outcome. */
export function optionsOutcome(program: Program, facts: DeadlineFacts, passed: PassedOptions): Outcome {
  const disabled = disabledOutcome(program, facts, passed);
  if (disabled !== undefined) return disabled;
  const rows = applicableRows(program, facts, passed);
  if (needsCodeInSettings(program, rows, passed)) return absentOutcome;
  const results = rows.map((row) => {
    const given = rowOutcome(program, row, passed);
    const outcome = given.kind === 'parameter' && isOfAgent(row, rows) ? { ...given, isOfAgent: true } : given;
    const isUnresolved =
      facts.byDefault.kind === 'none' && (outcome.kind === 'unknown' || (outcome.kind === 'parameter' && passed.ignoresCallers === true));
    return {
      row,
      outcome: isUnresolved
        ? absentIfNeverMentioned(program, passed.call.unit, row.path, rowValue(program, row, passed), outcome)
        : outcome,
    };
  });
  // In `fetch(url, { ...init, signal })`, an unsupported signal is reported here, even though callers could pass a dispatcher in `init`.
  const isUnsupported = results.some(({ outcome }) => outcome.kind === 'unsupported');
  const deciding = isUnsupported
    ? results.filter(({ row, outcome }) => outcome.kind !== 'parameter' || !row.path.startsWith(fetchDispatcher.option))
    : results;
  return strongest(
    deciding.map(({ row, outcome }) => (dependsOnVersion(program, row, passed, results, outcome) ? unknownVersionOutcome(row) : outcome)),
  );
}

/** `agent`, `agent.timeout` or `dispatcher.headersTimeout`. */
function isOfAgent({ path }: DeadlineOption, rows: readonly DeadlineOption[]): boolean {
  const agents = rows.filter(({ form }) => form === 'agent' || form === 'socket-agent').map((row) => row.path);
  return [fetchDispatcher.option, ...agents].some((agent) => path === agent || path.startsWith(`${agent}.`));
}

/** `new Octokit({ ...auth })`, with `auth` from outside the repository: only a signal or a `fetch` limits it, and settings hold neither. */
function needsCodeInSettings(program: Program, rows: readonly DeadlineOption[], passed: PassedOptions): boolean {
  const { place, options } = passed;
  if (place !== 'client' || options.is !== 'object') return false;
  const working = rows.filter((row) => row.ineffective === undefined && matchesVersion(program, row, passed) === 'yes');
  if (working.length === 0 || working.some(({ form }) => form !== 'abort-signal' && form !== 'function')) return false;
  return rows.every((row) => {
    const isWritten = lookUpOption(program, options, row.path.replace(/\..*/, '')).written.length > 0;
    return !isWritten && possibleValuesOf(rowValue(program, row, passed)).some(comesFromOutsideRepository);
  });
}

/** Some clients have a switch that disables all their timeouts. */
function disabledOutcome(program: Program, { disabledBy }: DeadlineFacts, passed: PassedOptions): Outcome | undefined {
  if (disabledBy === undefined || passed.place !== 'client') return undefined;
  const { option, equals } = disabledBy;
  const setting = optionAt(program, passed.options, option);
  if (setting.is === 'constant') return setting.value === equals ? { kind: 'off', how: `${option}: ${String(equals)}` } : undefined;
  const isDynamic = possibleValuesOf(setting).some(
    (value) => value.is === 'computed' || value.is === 'environment' || (value.is === 'constant' && value.value === equals),
  );
  return isDynamic ? { kind: 'unknown', reason: `it depends on ${option}, which could not be resolved` } : undefined;
}

/** The rows for this place (call or client), except those known to be for another version. */
export function applicableRows(program: Program, facts: DeadlineFacts, passed: PassedOptions): readonly DeadlineOption[] {
  return facts.options.filter((row) => (row.at === passed.place || row.at === 'both') && matchesVersion(program, row, passed) !== 'no');
}

interface RowOutcome {
  readonly row: DeadlineOption;
  readonly outcome: Outcome;
}

/** Whether the installed version is unknown, and the option would behave differently in another version. */
function dependsOnVersion(
  program: Program,
  row: DeadlineOption,
  passed: PassedOptions,
  results: readonly RowOutcome[],
  outcome: Outcome,
): boolean {
  if (outcome.kind === 'off') return matchesVersion(program, row, passed) === 'unknown' && !isOffInAllVersions(row, results);
  return (
    outcome.kind === 'set' &&
    results.some((other) => other.row.path === row.path && other.row.versions !== undefined && other.outcome.kind === 'unknown')
  );
}

/** Whether the option has rows for several versions, and its value disables the timeout in all of them. */
function isOffInAllVersions({ path }: DeadlineOption, results: readonly RowOutcome[]): boolean {
  const rows = results.filter((other) => other.row.path === path);
  return rows.length > 1 && rows.every(({ outcome }) => outcome.kind === 'off');
}

function unknownVersionOutcome({ path }: DeadlineOption): Outcome {
  return { kind: 'unknown', reason: `whether ${path} has an effect depends on the version, which is not known` };
}

/** The options that are passed but have no effect in the installed version. */
export function ineffectiveRows(
  program: Program,
  facts: DeadlineFacts,
  passed: PassedOptions,
): readonly { readonly row: DeadlineOption; readonly why: string }[] {
  const found: { row: DeadlineOption; why: string }[] = [];
  for (const row of facts.options) {
    // An option that also has another purpose is not reported, because the author may not have meant it as a timeout.
    const hasOtherPurpose = row.serves !== undefined;
    const isAcceptedHere = row.at === passed.place || row.at === 'both';
    if (hasOtherPurpose || !isAcceptedHere || matchesVersion(program, row, passed) !== 'yes') continue;
    const outcome = rowOutcome(program, row, passed);
    if (outcome.kind === 'ineffective') found.push({ row, why: outcome.why });
  }
  return found;
}

function matchesVersion(program: Program, row: DeadlineOption, passed: PassedOptions): 'yes' | 'no' | 'unknown' {
  if (row.versions === undefined) return 'yes';
  const name = passed.library === undefined ? row.versions.package : installedName(passed.library, row.versions.package);
  const matches =
    name === undefined ? 'unknown' : versionSatisfies(program.binder.packageVersion(passed.call.unit.path, name), row.versions.range);
  if (matches === 'unknown' && row.versions.isAssumed === true) return 'yes';
  return matches === 'unknown' && row.versions.onlyIfCertain === true ? 'no' : matches;
}

function rowOutcome(program: Program, row: DeadlineOption, passed: PassedOptions): Outcome {
  const value = rowValue(program, row, passed);
  if (row.ineffective !== undefined) {
    const isIgnored = looksLikeTimeout(program, row, value) && matchesVersion(program, row, passed) === 'yes';
    return isIgnored ? { kind: 'ineffective', how: row.path, why: row.ineffective } : absentOutcome;
  }
  if (row.survivesTimeoutSignal !== undefined && possibleValuesOf(value).every((signal) => timeoutCallOf(program, signal) !== undefined))
    return { kind: 'ineffective', how: row.path, why: row.survivesTimeoutSignal };
  const outcome = valueOutcome(program, row, value, passed.call);
  if (outcome.kind === 'set') return unmetRequirement(program, row, passed) ?? outcome;
  // A connect timeout never bounds the response, so its duration need not be resolved, and it may be disabled.
  if (row.coverage === 'connect') {
    const isWritten =
      outcome.kind === 'unknown' &&
      row.form === 'duration' &&
      lookUpOption(program, passed.options, row.path).written.some(({ span }) => span !== undefined);
    return isWritten ? { kind: 'set', coverage: 'connect', how: row.path } : absentOutcome;
  }
  const isGuaranteed = outcome.kind === 'parameter' && outcome.guaranteed !== undefined;
  return isGuaranteed && unmetRequirement(program, row, passed) !== undefined ? { ...outcome, guaranteed: undefined } : outcome;
}

/** The value that is passed for a row, as an option or as a positional argument. */
export function rowValue(program: Program, row: DeadlineOption, passed: PassedOptions): Abstract {
  const value =
    row.argument === undefined ? optionAt(program, passed.options, row.path) : (argument(program, passed.call, row.argument) ?? absent);
  const alternatives = possibleValuesOf(value);
  const possible = alternatives.filter((alternative) => alternative.is !== 'parameter' || !isExcludedByType(program, alternative));
  return possible.length === alternatives.length ? value : choose([...possible, absent], value.is === 'choice' && value.fallback);
}

/** Whether the author evidently meant a timeout. A signal without a timer is only for cancellation. */
function looksLikeTimeout(program: Program, row: DeadlineOption, value: Abstract): boolean {
  if (row.form === 'abort-signal') return ['set', 'unsupported'].includes(signalOutcome(program, value, row.coverage).kind);
  // Zero means "no timeout", so it does not matter if the library ignores it.
  const kinds = possibleValuesOf(value).flatMap((given) => (given.is === 'constant' && given.value === 0 ? [] : given.is));
  return !kinds.includes('undefined') && kinds.some((kind) => kind === 'constant' || kind === 'computed' || kind === 'environment');
}

function valueOutcome(program: Program, row: DeadlineOption, value: Abstract, call: CallRef): Outcome {
  if (row.factory !== undefined) return factoryOutcome(program, value, row, row.factory);
  switch (row.form) {
    case 'duration':
      if (hasOtherSettings(value, row)) return absentOutcome;
      return preferCallerValue(durationOutcome(value, row), value, call);
    case 'abort-signal':
      return signalOutcome(program, value, row.coverage);
    case 'absolute':
      return absoluteOutcome(value, row);
    case 'agent':
    case 'socket-agent':
    case 'function':
      return transportOutcome(program, value, row, call);
  }
}

/** `options: '-c search_path=shop'`: server settings, none of which is the timeout. */
function hasOtherSettings(value: Abstract, { path }: DeadlineOption): boolean {
  if (path.split('.').at(-1) !== postgresSession.parameter) return false;
  const text = sqlText(value) ?? '';
  // `sqlText` writes an interpolation as `?`. One that stands alone may be any setting.
  const hasUnresolvedSetting = /(?:^|\s)\?/.test(text);
  return text.includes('=') && !text.includes(postgresSession.setting) && !hasUnresolvedSetting;
}

/** In `timeout: options.timeoutMs ?? 0`, the disabling fallback does not apply to a caller that passes a value. */
function preferCallerValue(outcome: Outcome, value: Abstract, { frame }: CallRef): Outcome {
  if (outcome.kind !== 'off' || frame === undefined || value.is !== 'choice' || !value.fallback) return outcome;
  const callerValue = value.options.slice(0, -1).find(({ is }) => is === 'parameter' || is === 'unknown');
  if (callerValue?.is === 'parameter') return { kind: 'parameter', value: callerValue };
  return callerValue?.is === 'unknown' ? { kind: 'unknown', reason: callerValue.reason } : outcome;
}

/** `deadline: Date.now() + 5000`: any computed point in time counts as a timeout. */
function absoluteOutcome(value: Abstract, row: DeadlineOption): Outcome {
  return outcomeOfEach(value, (instant) => {
    if (instant.is === 'undefined' || instant.is === 'parameter' || instant.is === 'constant') return durationOutcome(instant, row);
    // The result of a call, such as `addSeconds(now, 5)`, is computed. A member of one may be a setting.
    const isUnresolved =
      instant.is === 'environment' || (instant.is === 'unknown' && (instant.result === undefined || instant.result.isMember === true));
    return isUnresolved
      ? { kind: 'unknown', reason: `${row.path} is not known here` }
      : { kind: 'set', coverage: row.coverage, how: row.path };
  });
}

/** `defaultCallOptions: (context) => …` sets a timeout if it returns a deadline for every non-streaming call. */
function factoryOutcome(program: Program, value: Abstract, row: DeadlineOption, factory: CallOptionsFactory): Outcome {
  return outcomeOfEach(value, (given) => {
    if (given.is === 'function') return absoluteOutcome(returnedDeadline(program, { fn: given, factory, isStream: false }), row);
    if (given.is === 'parameter') return { kind: 'parameter', value: given };
    const hasNoDeadline = optionAt(program, given, factory.deadline).is === 'undefined';
    return hasNoDeadline ? absentOutcome : { kind: 'unknown', reason: `${row.path} may set a timeout` };
  });
}

/** `{ dispatcher: new Agent(…) }` or `{ fetch: customFetch }`: a custom transport may have its own timeout. */
function transportOutcome(program: Program, value: Abstract, row: DeadlineOption, call: CallRef): Outcome {
  return outcomeOfEach(value, (transport) => {
    if (transport.is === 'library' && transport.creation && row.form !== 'function')
      return agentOutcome(program, transport, transport.creation, call);
    if (transport.is === 'undefined' || row.form === 'socket-agent' || isBareFetch(transport)) return absentOutcome;
    if (transport.is === 'parameter') return { kind: 'parameter', value: transport };
    const timed = transport.is === 'function' ? injectedFetchOutcome(program, transport, row) : undefined;
    return timed ?? { kind: 'unknown', reason: `${row.path} may set a timeout` };
  });
}

/** `{ fetch }` with the unwrapped global `fetch` or node-fetch, which adds no timeout. */
function isBareFetch(value: Abstract): boolean {
  if (value.is !== 'library' || value.creation !== undefined || value.injected) return false;
  const { library, kind } = value;
  const operations = [library.kinds[kind]?.call ?? []].flat();
  return operations.some(
    (operation) =>
      operation.is === 'remote-call' && operation.judged === 'call' && deadlineFacts(library, operation)?.byDefault.kind === 'none',
  );
}

function agentOutcome(program: Program, agent: LibraryValue, creation: CallRef, call: CallRef): Outcome {
  const [callee] = callees(program, creation);
  const facts = callee?.is === 'operation' ? deadlineFacts(agent.library, callee.operation) : undefined;
  if (facts === undefined) return absentOutcome;
  const { byDefault } = facts;
  const outcome = optionsOutcome(program, facts, {
    place: 'client',
    options: creationOptions(program, creation),
    call,
    library: agent.library,
  });
  // The default duration is omitted, because other options of the agent affect it.
  return outcome.kind === 'absent' && byDefault.kind === 'finite'
    ? { kind: 'set', coverage: byDefault.coverage, how: `an agent of ${agent.library.title}` }
    : outcome;
}

/** The outcome of an option that is set but cannot take effect. Undefined if its requirements are met. */
function unmetRequirement(program: Program, row: DeadlineOption, passed: PassedOptions): Outcome | undefined {
  if (row.needsDestroy === true && !destroysOnTimeout(program, passed.call)) {
    return { kind: 'ineffective', how: row.path, why: 'it only emits an event, and no handler of it destroys the request' };
  }
  return conflictingOption(program, row, passed) ?? missingCompanion(program, row, passed);
}

/** `ofetch(url, { timeout, signal })` ignores `timeout` because `signal` is present. */
function conflictingOption(program: Program, { path, ignoredBeside }: DeadlineOption, passed: PassedOptions): Outcome | undefined {
  if (ignoredBeside === undefined) return undefined;
  const presence = possibleValuesOf(optionAt(program, passed.options, ignoredBeside)).map(truthOf);
  if (presence.every((isPresent) => isPresent === false)) return undefined;
  if (!presence.every((isPresent) => isPresent === true))
    return { kind: 'unknown', reason: `it depends on ${ignoredBeside}, which could not be resolved` };
  return { kind: 'ineffective', how: path, why: `it is ignored beside ${ignoredBeside}` };
}

/** Some options work only together with another: `{ requestTimeout, throwOnRequestTimeout: true }`. */
function missingCompanion(program: Program, row: DeadlineOption, passed: PassedOptions): Outcome | undefined {
  if (row.requires === undefined) return undefined;
  const { path, equals } = row.requires;
  const required = optionAt(program, passed.options, path);
  if (possibleValuesOf(required).some((value) => value.is === 'constant' && value.value === equals)) return undefined;
  if (required.is !== 'undefined' && required.is !== 'constant')
    return { kind: 'unknown', reason: `it depends on ${path}, which could not be resolved` };
  if (matchesVersion(program, row, passed) !== 'yes') return unknownVersionOutcome(row);
  return { kind: 'ineffective', how: row.path, why: `it has no effect unless ${path} is ${String(equals)}` };
}
