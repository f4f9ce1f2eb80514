import type { Finding } from '../../../rules/shared/core/finding.ts';

/** A message with each part on a line of its own. */
export function messageLines({
  message,
  what,
  why,
  fix,
  notes = [],
}: Pick<Finding, 'message' | 'what' | 'why' | 'fix' | 'notes'>): readonly string[] {
  return what === undefined ? [message] : [what, `Why: ${why ?? ''}`, `Fix: ${fix ?? ''}`, ...notes.map((note) => `Note: ${note}`)];
}
