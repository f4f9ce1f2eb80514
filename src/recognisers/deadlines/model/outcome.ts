/** Defines `Outcome`, the result of inspecting one source of a timeout (an option, a signal, a race), and how outcomes combine. */
import type { Coverage } from '../../../catalog/schema.ts';
import type { Location, RuntimeFault, Unknown } from '../../../link/program-facts.ts';
import { possibleValuesOf, type Abstract, type CallRef, type ParameterValue } from '../../../link/values/index.ts';

export type Outcome =
  /** No timeout is set. `evidence` says that the connection URL, which may be from an environment `file`, sets none either. */
  | { readonly kind: 'absent'; readonly evidence?: string; readonly file?: string | undefined }
  | SetOutcome
  /** The timeout is disabled: `timeout: 0`. */
  | { readonly kind: 'off'; readonly how: string; readonly at?: Location | undefined }
  /** An abort signal is passed, but no timer aborts it. */
  | { readonly kind: 'no-timer'; readonly how: string }
  /** A constant timeout is set on some paths only. */
  | { readonly kind: 'partial'; readonly timeout: SetOutcome }
  /** The library ignores the option: `fetch(url, { timeout })`. */
  | { readonly kind: 'ineffective'; readonly how: string; readonly why: string }
  /** The timeout does not work on the declared version of Node. */
  | { readonly kind: 'unsupported'; readonly fault: RuntimeFault }
  | ParameterOutcome
  | UnknownOutcome;

interface SetOutcome {
  readonly kind: 'set';
  readonly ms?: number | undefined;
  readonly coverage: Coverage;
  /** The option or mechanism, as messages name it. */
  readonly how: string;
  readonly at?: Location | undefined;
  /** The `setTimeout` or `AbortSignal.timeout` call that aborts the request. */
  readonly timer?: CallRef | undefined;
}

/** The timeout comes from a parameter, so the function's callers decide. */
export interface ParameterOutcome {
  readonly kind: 'parameter';
  readonly value: ParameterValue;
  /** The value has a fallback that sets no timeout: `options ?? {}`. */
  readonly otherwise?: 'absent';
  /** The value is an agent or an option of one, so a caller cannot pass a duration there. */
  readonly isOfAgent?: boolean;
  /** There is always a timeout, and callers only choose its length: `AbortSignal.timeout(ms)`. */
  readonly guaranteed?: { readonly coverage: Coverage; readonly how: string } | undefined;
}

interface UnknownOutcome extends Pick<ParameterOutcome, 'otherwise'> {
  readonly kind: 'unknown';
  readonly reason: string;
  readonly seen?: Unknown['seen'];
  /** Only the connection URL could still set a timeout. */
  readonly open?: 'url';
}

export const absentOutcome: Outcome = { kind: 'absent' };

const COVERAGE_RANK: Record<Coverage, number> = { connect: 0, headers: 1, idle: 2, attempt: 3, call: 4 };

/** Combines sources that all apply to one call. The widest timeout wins, then an undecided source, then a faulty one. */
export function strongest(outcomes: readonly Outcome[]): Outcome {
  const set = outcomes.filter((outcome) => outcome.kind === 'set').sort((a, b) => COVERAGE_RANK[b.coverage] - COVERAGE_RANK[a.coverage]);
  const [best] = set;
  if (best !== undefined && best.coverage !== 'connect') return best;
  const precedence = ['parameter', 'unknown', 'unsupported', 'off', 'no-timer', 'partial', 'ineffective'] as const;
  for (const kind of precedence) {
    const found = firstOfKind(outcomes, kind);
    if (found !== undefined) return found;
  }
  return best ?? absentOutcome;
}

/** Inspects every value that an expression may have, and combines the outcomes. */
export function outcomeOfEach(value: Abstract, inspect: (alternative: Abstract) => Outcome): Outcome {
  return combineAlternativeOutcomes(possibleValuesOf(value).map(inspect), { lastIsFallback: value.is === 'choice' && value.fallback });
}

/** Combines alternatives of which only one applies at run time: `a ? b : c`, or `a ?? b` with `lastIsFallback`. */
export function combineAlternativeOutcomes(outcomes: readonly Outcome[], { lastIsFallback = false } = {}): Outcome {
  const [first] = outcomes;
  if (first !== undefined && outcomes.length === 1) return first;
  const timeouts = outcomes.filter((outcome) => outcome.kind === 'set');
  if (timeouts.length === outcomes.length) return longest(timeouts);
  const unsupported = firstOfKind(outcomes, 'unsupported');
  if (unsupported !== undefined) return unsupported;
  const fallback = lastIsFallback ? outcomes.at(-1) : undefined;
  if (fallback?.kind === 'set' || fallback?.kind === 'off') return fallback;
  const undecided = firstUndecided(outcomes);
  if (undecided !== undefined) return fallback?.kind === 'absent' ? { ...undecided, otherwise: 'absent' } : undecided;
  if (timeouts.length === 0) return outcomes.find(({ kind }) => kind !== 'absent') ?? absentOutcome;
  // A configurable duration may be optional by design, so only constants count as partial.
  const isPartial = outcomes.every((outcome) => outcome.kind === 'absent' || (outcome.kind === 'set' && outcome.ms !== undefined));
  return isPartial ? { kind: 'partial', timeout: longest(timeouts) } : { kind: 'unknown', reason: 'it is set on some paths only' };
}

/** `timeout: slow ? 60_000 : undefined`: the paths that set nothing get `inherited`, such as the timeout of the client. */
export function withInherited(outcome: Outcome, inherited: Outcome): Outcome {
  if (outcome.kind !== 'partial') return outcome.kind === 'absent' ? inherited : outcome;
  if (inherited.kind === 'off' || inherited.kind === 'unknown' || inherited.kind === 'parameter') return inherited;
  return inherited.kind === 'set' && inherited.coverage !== 'connect' ? longest([outcome.timeout, inherited]) : outcome;
}

function longest(timeouts: readonly SetOutcome[]): SetOutcome {
  return timeouts.reduce((a, b) => ((a.ms ?? 0) >= (b.ms ?? 0) ? a : b));
}

function firstUndecided(outcomes: readonly Outcome[]): ParameterOutcome | UnknownOutcome | undefined {
  const parameter = outcomes.find((outcome) => outcome.kind === 'parameter');
  if (parameter === undefined) return outcomes.find((outcome) => outcome.kind === 'unknown');
  const alwaysSet = outcomes.every(
    (outcome) => outcome.kind === 'set' || (outcome.kind === 'parameter' && outcome.guaranteed !== undefined),
  );
  return alwaysSet ? parameter : { ...parameter, guaranteed: undefined };
}

function firstOfKind(outcomes: readonly Outcome[], kind: Outcome['kind']): Outcome | undefined {
  return outcomes.find((outcome) => outcome.kind === kind);
}
