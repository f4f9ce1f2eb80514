/** Who sends webhooks, how a receiver verifies them, and whether they are sent again. */
import type { DeliveryFacts } from '../schema.ts';

export interface WebhookSender extends DeliveryFacts {
  /** The headers that carry the signature, in lower case. */
  readonly headers: readonly string[];
  /** The end of a callee. With `from`, the file must import a package whose name starts with it, and with `direct` call that import. */
  readonly verifiers: readonly { readonly call: string; readonly from?: string; readonly direct?: true }[];
  /** A method of any object that verifies, provided that the route reads one of the headers. */
  readonly verifiesHeader?: string;
  /** The header holds a shared secret and no signature, so reading it is the verification. */
  readonly sendsToken?: true;
  /** Functions that verify as a route's middleware, or around its handler. */
  readonly wrappers?: WebhookSender['verifiers'];
  /** Another sender uses the same headers. The route or handler of this one mentions one of these words. */
  readonly recognisedBy?: readonly string[];
  /** Only some of its requests are redelivered. Their handlers mention one of these words. */
  readonly redeliveredIf?: readonly string[];
  /** A header that is present on redeliveries only. */
  readonly retryHeader?: string;
  /** It delivers what the application publishes to the broker of the same title, and each publish decides on retries. */
  readonly isBroker?: true;
}

function redelivers(address: string, says: string): Omit<DeliveryFacts, 'title'> {
  return { redelivery: 'automatic', acknowledgedBy: 'response', evidence: [{ kind: 'documented', address, says }] };
}

/** For names that projects also give to functions of their own. */
function exportsOf(from: string, calls: readonly string[]): WebhookSender['verifiers'] {
  return calls.map((call) => ({ call, from, direct: true }));
}

export const webhookSenders: readonly WebhookSender[] = [
  {
    title: 'Stripe',
    headers: ['stripe-signature'],
    verifiers: [
      { call: 'webhooks.constructEvent' },
      { call: 'webhooks.constructEventAsync' },
      { call: 'parseEventNotification' },
      { call: 'parseEventNotificationAsync' },
    ],
    ...redelivers('https://docs.stripe.com/webhooks/process-undelivered-events', 'Retries for up to three days.'),
  },
  {
    title: 'Svix',
    headers: ['svix-signature'],
    verifiers: [
      { call: 'verify', from: 'svix' },
      { call: 'verifyWebhook', from: '@clerk/' },
    ],
    ...redelivers('https://docs.svix.com/retries', 'Up to eight attempts, until one gets a 2xx.'),
  },
  {
    title: 'Standard Webhooks',
    headers: ['webhook-signature'],
    verifiers: [{ call: 'verify', from: 'standardwebhooks' }],
    ...redelivers(
      'https://github.com/standard-webhooks/standard-webhooks/blob/main/spec/standard-webhooks.md',
      'The producer retries until an attempt succeeds, preferably for several days.',
    ),
  },
  {
    title: 'Shopify',
    headers: ['x-shopify-hmac-sha256'],
    verifiers: [{ call: 'authenticate.webhook' }, { call: 'shopify.webhooks.validate' }, { call: 'webhooks.validate', from: '@shopify/' }],
    ...redelivers('https://shopify.dev/changelog/updates-to-webhook-retry-mechanism', 'Eight retries in four hours.'),
  },
  {
    title: 'Paddle',
    headers: ['paddle-signature'],
    verifiers: [{ call: 'webhooks.unmarshal' }, { call: 'webhooks.isSignatureValid' }],
    ...redelivers('https://developer.paddle.com/webhooks/about/respond-to-webhooks', 'Up to 60 retries in three days.'),
  },
  {
    title: 'Slack',
    headers: ['x-slack-signature'],
    verifiers: ['verifySlackRequest', 'isValidSlackRequest', 'verifyRequestSignature'].map((call) => ({ call, from: '@slack/' })),
    redeliveredIf: ['event', 'events', 'event_id', 'event_callback', 'url_verification'],
    retryHeader: 'x-slack-retry-num',
    ...redelivers('https://github.com/slackapi/bolt-python/issues/1484', 'The Events API retries, and numbers its retries in a header.'),
  },
  {
    title: 'Meta',
    headers: ['x-hub-signature-256', 'x-hub-signature'],
    recognisedBy: ['whatsapp', 'whatsapp_business_account', 'messenger', 'instagram', 'facebook', 'entry'],
    verifiers: [],
    ...redelivers(
      'https://developers.facebook.com/docs/messenger-platform/faq',
      'Messenger retries until it gets a 200, and unsubscribes a webhook that keeps failing.',
    ),
  },
  {
    title: 'GitHub',
    headers: ['x-hub-signature-256', 'x-hub-signature'],
    verifiers: ['verify', 'verifyAndReceive'].map((call) => ({ call, from: '@octokit/webhooks' })),
    redelivery: 'manual',
    acknowledgedBy: 'response',
    evidence: [{ kind: 'documented', address: 'https://docs.github.com/en/webhooks/using-webhooks/handling-failed-webhook-deliveries' }],
  },
  {
    title: 'Twilio',
    headers: ['x-twilio-signature'],
    verifiers: exportsOf('twilio', ['validateRequest', 'validateRequestWithBody', 'validateIncomingRequest', 'validateExpressRequest']),
    wrappers: exportsOf('twilio', ['webhook']),
    redelivery: 'never',
    acknowledgedBy: 'response',
    evidence: [
      {
        kind: 'documented',
        address: 'https://www.twilio.com/docs/usage/webhooks/webhooks-connection-overrides',
        says: 'One retry if the connection fails, unless overrides in the URL of the webhook ask for more.',
      },
      { kind: 'source', version: '6.3.1', file: 'lib/webhooks/webhooks.js', says: 'the header and the functions that verify it' },
    ],
  },
  {
    title: 'QStash',
    headers: ['upstash-signature'],
    verifiers: [],
    verifiesHeader: 'verify',
    wrappers: exportsOf(
      '@upstash/qstash',
      ['', 'AppRouter', 'Edge', 'H3', 'Nuxt', 'Solidjs', 'Svelte'].map((framework) => `verifySignature${framework}`),
    ),
    isBroker: true,
    ...redelivers('https://upstash.com/docs/qstash/features/retry', 'Retries until it gets a 2xx, unless the publish sets fewer retries.'),
  },
  {
    title: 'Resend',
    headers: ['svix-signature'],
    verifiers: [{ call: 'resend.webhooks.verify' }, { call: 'webhooks.verify', from: 'resend' }],
    ...redelivers(
      'https://resend.com/docs/webhooks/retries-and-replays',
      'Up to eight attempts, the second after 5 s and the last after 27 h.',
    ),
  },
  {
    title: 'Telegram',
    headers: ['x-telegram-bot-api-secret-token'],
    verifiers: [],
    sendsToken: true,
    ...redelivers(
      'https://core.telegram.org/bots/api#setwebhook',
      'Repeats a request that gets no 2xx, for an unstated number of attempts.',
    ),
  },
];

/** Any other sender that signs its requests. */
export const hmacSender: WebhookSender = { title: 'HMAC-signed', headers: [], verifiers: [], acknowledgedBy: 'response', evidence: [] };
