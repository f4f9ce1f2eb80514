import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { Acknowledgement, WebhookSite } from '../../src/link/program-facts.ts';
import { retryNotes } from '../shared/advice/retry-notes.ts';
import { judgeWebhook } from '../shared/judges/webhooks.ts';
import { errorResultNotes, failureNotes, redeliveryNotes, swallowedAdvice } from './advice.ts';

export type MessageId = 'webhook' | 'webhookBeforeWork' | 'webhookErrorResult' | 'onDelivery' | 'beforeWork' | 'notAwaited' | 'swallowed';

export default defineRule<object, MessageId>({
  id: 'no-early-ack',
  description: 'Disallow acknowledging a message before its work has succeeded.',
  question: 'Is every message acknowledged only after its work has succeeded?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['3.8', '1.5'],
  messages: {
    onDelivery: {
      what: 'The {broker} consumer acknowledges each message before handling it.',
      why: 'If the handler fails or the process stops, the message is lost.',
      fix: cures.lateAcknowledgement.variants.setting,
    },
    beforeWork: {
      what: 'The {broker} message is acknowledged before `{work}` runs.',
      why: 'If that call fails or the process stops, the message is lost.',
      fix: cures.lateAcknowledgement.variants.reorder,
    },
    notAwaited: {
      what: 'The {broker} message is acknowledged while `{work}` is still running.',
      why: 'If that call fails or the process stops, the message is lost.',
      fix: cures.lateAcknowledgement.variants.awaited,
    },
    swallowed: {
      what: 'The {broker} message is acknowledged even when `{work}` fails.',
      why: 'A brief outage then loses it: it is neither retried nor dead-lettered.',
      fix: '{advice}',
    },
    webhookBeforeWork: {
      what: 'The {sender} webhook is answered with 2xx before `{callee}` runs.',
      why: 'If that call fails or the process stops, the event is lost.',
      fix: cures.lateAcknowledgement.variants.storeFirst,
    },
    webhookErrorResult: {
      what: 'The {sender} webhook is answered with 2xx even when the write to `{target}` fails.',
      why: 'The call returns its error and does not throw, so a brief outage loses the event.',
      fix: cures.lateAcknowledgement.variants.webhook,
    },
    webhook: {
      what: 'The {sender} webhook is answered with 2xx even when `{callee}` fails.',
      why: 'The sender takes the event as delivered, so a brief outage loses it.',
      fix: cures.lateAcknowledgement.variants.webhook,
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: (sites) => [
    ...sites.acknowledgements.map(judge),
    ...(sites.webhookFailures ?? []).map((site) => judgeFailure(site, site.outcome.kind === 'unsafe' ? (sites.webhookRepeats ?? []) : [])),
  ],
});

function judgeFailure(site: WebhookSite, repeats: readonly WebhookSite[]): SiteVerdict<MessageId> {
  const { location, sender, related, droppedError, answeredFirst } = site;
  const notes = [...errorResultNotes(site), ...redeliveryNotes(site, repeats)];
  if (answeredFirst === true) return judgeWebhook(site, 'webhookBeforeWork', notes);
  if (droppedError === undefined || droppedError.isInTry) return judgeWebhook(site, 'webhook', notes);
  return breaks(location, 'webhookErrorResult', { sender, target: droppedError.target }, { related, notes });
}

const messageIds = { 'before-work': 'beforeWork', 'not-awaited': 'notAwaited', swallowed: 'swallowed' } as const;

function judge(site: Acknowledgement): SiteVerdict<MessageId> {
  const { location, broker, timing, related } = site;
  switch (timing.kind) {
    case 'after-work':
      return holds(location, 'the message is acknowledged after its work');
    case 'exempt':
      return notApplicable(location, timing.reason);
    case 'unknown':
      return unknown(location, timing);
    case 'on-delivery':
      return breaks(
        location,
        'onDelivery',
        { broker, setting: timing.setting },
        { related, notes: [...failureNotes(site), retryNotes.repeatable, retryNotes.brokerDeadline] },
      );
    default: {
      const { fix, notes } =
        timing.kind === 'swallowed' ? swallowedAdvice(site) : { fix: '', notes: [...failureNotes(site), retryNotes.brokerDeadline] };
      return breaks(
        location,
        messageIds[timing.kind],
        { broker, work: timing.work, advice: fix },
        {
          related,
          notes: [...notes, retryNotes.repeatable],
          // A swallowed failure is reported once, by this rule or by the one for empty handlers.
          yieldsTo: { rules: ['no-swallowed-remote-error'], at: [location] },
        },
      );
    }
  }
}
