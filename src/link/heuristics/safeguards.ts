// Names of safeguards. A name selects a candidate, and never gives a pass by itself.
import { heuristic } from './define.ts';

export const BUDGET_NAME = heuristic(/budget|token_?bucket|RemoveTokens/i, ['retryBudget', 'tryRemoveTokens'], ['isRetryable']);
export const CAUSAL_CLOCK_NAME = heuristic(/lamport(?!s)|clock|logical_?time|version_?vector/i, ['LamportClock', 'vclock'], ['lamports']);
export const BREAKER_NAME = heuristic(
  /(?<!(?:tie|\bice|deal|line|word)[_-]?)breaker(?!\w*(?:error|exception))|circuit[._]?(?:is)?(?:open|closed|state)|(?:with|check)circuit\b/i,
  ['CircuitBreaker', 'serviceBreaker', 'isCircuitOpen', 'withCircuit'],
  ['tieBreaker', 'icebreaker', 'shortCircuit', 'isCircuitBreakerError'],
);
export const BREAKER_RUNS = heuristic(/^(?:fire|exec|call|run)/, ['fire', 'execute'], ['on', 'fallback']);
export const BREAKER_REFUSES = heuristic(/open|trip|block|skip/i, ['isOpen', 'OPEN'], ['enabled']);
export const BREAKER_ADMITS = heuristic(
  /^(?:can|check|try)|attempt|allow|closed|(?<!un)(?:available|healthy)/i,
  ['canRequest', 'CLOSED'],
  ['isOpen'],
);
