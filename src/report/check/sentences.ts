import type { Finding } from '../../../rules/finding.ts';

/** A message says what is wrong, why it matters and, last, how to fix it. */
export function sentencesOf({ message }: Pick<Finding, 'message'>): readonly string[] {
  return message.split(/(?<=\.) (?=[A-Z])/);
}
