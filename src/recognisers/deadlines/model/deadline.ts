/** Converts an internal `Outcome` to the `Deadline` that rules see, applying the library's default timeout. */
import type { DeadlineFacts } from '../../../catalog/schema.ts';
import type { Deadline } from '../../../link/program-facts.ts';
import type { Outcome, ParameterOutcome } from './outcome.ts';

/** The reason of an unknown deadline that comes from a parameter. */
export const CALLER_DECIDES = 'the caller decides';

/** `facts` supplies the library's default, which applies unless the outcome overrides it. */
export function toDeadline(outcome: Outcome, facts: DeadlineFacts | undefined): Deadline {
  switch (outcome.kind) {
    case 'set':
      if (outcome.coverage === 'connect') return withCause(defaultDeadline(facts), 'connect-only', outcome.how);
      return {
        kind: 'set',
        coverage: outcome.coverage,
        // The option has no name if the duration is an argument of its own.
        how: outcome.how === '' ? 'timeout' : outcome.how,
        ...(outcome.ms === undefined ? {} : { ms: outcome.ms }),
        ...(outcome.at && { at: outcome.at }),
      };
    case 'off':
      return { kind: 'none', cause: 'disabled', says: outcome.how, ...(outcome.at && { at: outcome.at }) };
    case 'no-timer':
      return { kind: 'none', cause: 'signal-without-timer' };
    case 'partial': {
      const { timeout } = outcome;
      const otherwise = defaultDeadline(facts);
      if (isLeftToHeartbeats(otherwise)) return otherwise;
      if (otherwise.kind !== 'default')
        return { kind: 'none', cause: 'nothing-set', onSomePaths: true, says: `${timeout.how} is set on some paths only` };
      // The other paths keep the library's default, so the weaker of the two limits counts.
      return timeout.coverage === otherwise.coverage && (timeout.ms ?? 0) > otherwise.ms ? toDeadline(timeout, facts) : otherwise;
    }
    case 'ineffective':
      return withCause(defaultDeadline(facts), 'no-effect', outcome.how);
    case 'unsupported':
      return facts?.byDefault.kind === 'none' ? { kind: 'none', cause: 'no-effect', fault: outcome.fault } : defaultDeadline(facts);
    case 'parameter':
      return parameterDeadline(outcome);
    case 'unknown':
      return { kind: 'unknown', reason: outcome.reason, ...(outcome.seen === undefined ? {} : { seen: outcome.seen }) };
    case 'absent':
      return defaultDeadline(facts);
  }
}

/** The deadline of a call for which the program sets no timeout. */
export function defaultDeadline(facts: DeadlineFacts | undefined): Deadline {
  if (facts === undefined) return { kind: 'unknown', reason: 'the default is not known' };
  if (facts.byDefault.kind === 'finite') return { kind: 'default', ms: facts.byDefault.ms, coverage: facts.byDefault.coverage };
  const { says, on, heartbeats } = facts.byDefault;
  if (heartbeats === true) return { kind: 'unknown', reason: 'only a failed heartbeat ends a stalled call', open: 'heartbeats' };
  return { kind: 'none', cause: 'nothing-set', ...(says !== undefined && { says }), ...(on && { on }) };
}

export function isLeftToHeartbeats(deadline: Deadline): boolean {
  return deadline.kind === 'unknown' && deadline.open === 'heartbeats';
}

/** Whether the callers of the enclosing function choose the timeout or its length. */
export function isTimeoutChosenByCaller(deadline: Deadline): boolean {
  return deadline.kind === 'set' ? deadline.byCaller === true : deadline.kind === 'unknown' && deadline.reason === CALLER_DECIDES;
}

function parameterDeadline({ guaranteed }: ParameterOutcome): Deadline {
  return guaranteed === undefined || guaranteed.coverage === 'connect'
    ? { kind: 'unknown', reason: CALLER_DECIDES }
    : { kind: 'set', ...guaranteed, byCaller: true };
}

/** Names the option that looks like a timeout but does not bound the call. */
function withCause(deadline: Deadline, cause: 'no-effect' | 'connect-only', option: string): Deadline {
  return deadline.kind === 'none' ? { ...deadline, cause, option } : deadline;
}
