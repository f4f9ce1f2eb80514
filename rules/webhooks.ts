/** The verdict on a webhook site, for the rules that have a `webhook` message. */
import type { Note, WebhookSite } from '../src/link/program-facts.ts';
import { breaks, holds, unknown, type SiteVerdict } from './define-rule.ts';
import { severityOfRepeat } from './repeat-severity.ts';

export function judgeWebhook<Id extends string>(
  { location, sender, callee, outcome, related, repeats }: WebhookSite,
  messageId: Id,
  notes?: readonly Note[],
): SiteVerdict<Id> {
  if (outcome.kind === 'unsafe')
    return breaks(location, messageId, { sender, callee }, { ...severityOfRepeat({ repeats }), related, notes, cause: repeats?.location });
  return outcome.kind === 'safe' ? holds(location, outcome.reason) : unknown(location, { reason: outcome.reason });
}
