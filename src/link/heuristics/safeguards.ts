// Names of safeguards. A name selects a candidate, and never gives a pass by itself.
import { heuristic } from './define.ts';

export const BUDGET_NAME = heuristic(/budget|token_?bucket|RemoveTokens/i, ['retryBudget', 'tryRemoveTokens'], ['isRetryable']);
export const CAUSAL_CLOCK_NAME = heuristic(/lamport(?!s)|clock|logical_?time|version_?vector/i, ['LamportClock', 'vclock'], ['lamports']);
