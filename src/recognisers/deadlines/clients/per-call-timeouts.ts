/** Checks whether the calls on a client have their own timeouts. If all of them do, the client needs none. */
import type { DeadlineOption } from '../../../catalog/schema.ts';
import { literalProperties } from '../../../link/ir/index.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import { creationOptions, optionAt, optionsIncludingUnresolved, possibleValuesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { deadlineFacts, type RemoteCallee } from '../model/callees.ts';
import type { Client } from '../model/client.ts';
import type { Outcome } from '../model/outcome.ts';
import { onlyForwards } from '../options/injected-fetch.ts';
import { optionsOutcome } from '../options/options.ts';
import { boundAround } from '../timers/bounds.ts';
import { proxyOutcome } from '../timers/deadline-proxies.ts';
import { perCallOutcome } from './call-outcome.ts';
import { overlayOutcome } from './client-outcome.ts';

export interface PerCallTimeout {
  /** The call is known to have a timeout. */
  readonly bounded: boolean;
  /** The call appears to have a timeout, but it is not proved: `{ timeout: config.http.timeout }`. */
  readonly mayBeBounded: boolean;
  /** The shortest of the call's own timeouts, if all are known. */
  readonly ms?: number;
}

/** Inspects the call's options, those of a derived client, and any bound around the call. */
export function perCallTimeout(program: Program, ref: CallRef, callee: RemoteCallee, client?: Client): PerCallTimeout {
  const perCall = perCallOutcome(program, ref, callee, client);
  const outcome = perCall.kind === 'absent' && client !== undefined ? overlayOutcome(program, client) : perCall;
  const proxied = proxyOutcome(program, ref, callee.on);
  const around = boundAround(program, ref.unit, ref.call);
  const bounded = outcome.kind === 'set' || proxied.kind === 'set' || around !== undefined;
  const durations = [outcome, proxied, around].flatMap((one) => (one?.kind === 'set' ? [one.ms] : []));
  if (durations.length > 0 && durations.every((ms) => ms !== undefined))
    return { bounded, mayBeBounded: false, ms: Math.min(...durations) };
  if (!bounded && proxied.kind === 'unknown') return { bounded, mayBeBounded: true };
  const facts = deadlineFacts(callee.library, callee.operation) ?? client?.facts;
  const isUndecided = perCall.kind === 'unknown' || perCall.kind === 'parameter';
  if (bounded || !isUndecided || facts === undefined) return { bounded, mayBeBounded: false };
  const options = optionsIncludingUnresolved(program, ref, callee.operation.options ?? []);
  if (isUnresolved(perCall)) return { bounded, mayBeBounded: hasTimeoutKey(options, facts.options) };
  // `{ timeout: settings.ms, signal }`: whatever the callers pass for the signal, it can only end the call sooner.
  const ofTime = { ...facts, options: facts.options.filter(({ form }) => form === 'duration') };
  const passed = { place: 'call', options, call: ref, library: callee.library } as const;
  return { bounded, mayBeBounded: hasTimeoutKey(options, ofTime.options) && isUnresolved(optionsOutcome(program, ofTime, passed)) };
}

/** `options ?? {}` (see `otherwise`) does not count, because its fallback has no timeout. */
function isUnresolved(outcome: Outcome): boolean {
  return outcome.kind === 'unknown' && outcome.otherwise === undefined;
}

/** The deadline that a client gets when every call has, or may have, its own timeout. Intentionally blocking calls are exempt. */
export function deadlineFromUses(uses: readonly (PerCallTimeout & { readonly blocking: boolean })[]): Deadline | undefined {
  if (uses.length === 0) return undefined;
  if (uses.every(({ bounded, blocking }) => bounded || blocking)) {
    const perCallMs = [...new Set(uses.filter(({ blocking }) => !blocking).map(({ ms }) => ms))];
    const isKnown = perCallMs.length > 0 && perCallMs.every((ms) => ms !== undefined);
    return { kind: 'set', coverage: 'attempt', how: 'every known call has its own timeout', ...(isKnown && { perCallMs }) };
  }
  const mayAllBeBounded = uses.every(({ bounded, mayBeBounded, blocking }) => bounded || mayBeBounded || blocking);
  return mayAllBeBounded ? { kind: 'unknown', reason: 'the timeouts of its calls could not be resolved' } : undefined;
}

/** `new Redis({ commandTimeout: settings.timeout })`: the construction names a timeout option, whatever its value. */
export function clientNamesTimeout(program: Program, { creation, facts }: Client): boolean {
  const durationRows = facts?.options.filter(
    ({ form, coverage, path }) => form === 'duration' && coverage !== 'connect' && !path.includes('.'),
  );
  const options = creationOptions(program, creation);
  return [options, ...spreadSources(program, options)].some((object) => hasTimeoutKey(object, durationRows ?? []));
}

/** `createClient({ ...options, fetch: timed })`: the project's own transport applies whatever the callers pass. */
export function hasOwnTransport(program: Program, { creation, facts }: Client): boolean {
  const rows = facts?.options.filter(({ form, factory }) => form === 'function' && factory === undefined) ?? [];
  return rows
    .map(({ path }) => optionAt(program, creationOptions(program, creation), path))
    .some((value) => value.is === 'function' && !onlyForwards(program, value));
}

/** `this.config` of `{ ...this.config, min: 0 }`. */
function spreadSources(program: Program, options: Abstract): readonly Abstract[] {
  if (options.is !== 'object') return [];
  const { unit, id } = options.ref;
  const literal = unit.value(id);
  return literal?.kind === 'object'
    ? literal.members.flatMap((member) => (member.kind === 'spread' ? [program.evaluate({ unit, id: member.value })] : []))
    : [];
}

/** Whether every possible value of `options` is, or is merged from, a literal with the key of one of the catalog's timeout options. */
function hasTimeoutKey(options: Abstract, rows: readonly DeadlineOption[]): boolean {
  const keys = new Set(rows.map(({ path }) => path.split('.')[0]));
  return possibleValuesOf(options).every((object) =>
    object.is === 'merged'
      ? object.parts.some((part) => hasTimeoutKey(part, rows))
      : object.is === 'object' && literalProperties(object.ref.unit, object.ref.id).some(({ key }) => keys.has(key)),
  );
}
