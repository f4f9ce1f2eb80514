/** Who sends webhooks, how a receiver verifies them, whether they are sent again, and what state they carry. */
import type { DeliveryFacts, Evidence } from '../schema.ts';
import type { Sender, StateSender, Verifier } from './sender.ts';

function redelivers(address: string, says: string, more: readonly Evidence[] = []): Omit<DeliveryFacts, 'title'> {
  return { redelivery: 'automatic', acknowledgedBy: 'response', evidence: [{ kind: 'documented', address, says }, ...more] };
}

/** For names that projects also give to functions of their own. */
function exportsOf(from: string, calls: readonly string[]): readonly Verifier[] {
  return calls.map((call) => ({ call, from, direct: true }));
}

export const senders: readonly Sender[] = [
  {
    title: 'Stripe',
    headers: ['stripe-signature'],
    verifiers: [
      { call: 'webhooks.constructEvent' },
      { call: 'webhooks.constructEventAsync' },
      { call: 'parseEventNotification', keepsClient: true },
      { call: 'parseEventNotificationAsync', keepsClient: true },
    ],
    packages: ['stripe'],
    events: {
      subscription: [
        'customer.subscription.created',
        'customer.subscription.updated',
        'invoice.payment_failed',
        'customer.subscription.paused',
        'customer.subscription.resumed',
      ],
      payment: ['payment_intent.payment_failed', 'charge.failed'],
    },
    final: { event: 'charge.failed', object: 'charge' },
    paidEvents: [
      'checkout.session.completed',
      'checkout.session.async_payment_succeeded',
      'payment_intent.succeeded',
      'charge.succeeded',
      'invoice.paid',
      'invoice.payment_succeeded',
    ],
    ownPrefixes: ['checkout.session.', 'payment_intent.', 'customer.subscription.'],
    confirms: {
      calls: ['checkout.sessions.retrieve', 'paymentIntents.retrieve'],
      path: /\/v1\/(?:checkout\/sessions|payment_intents)\/\??$/,
    },
    time: { fields: ['created'], resolution: 'seconds' },
    fetches: ['subscriptions.retrieve', 'subscriptions.list', 'paymentIntents.retrieve', 'charges.retrieve', 'invoices.retrieve'],
    expands: { call: 'customers.retrieve', field: 'subscriptions' },
    order: 'any',
    ...redelivers('https://docs.stripe.com/webhooks/process-undelivered-events', 'Retries for up to three days.', [
      { kind: 'types', version: '23.4.0' },
      { kind: 'documented', address: 'https://docs.stripe.com/webhooks', says: 'No order is guaranteed (read in quotations).' },
    ]),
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
    packages: ['@paddle/'],
    events: {
      subscription: [
        ...['Created', 'Updated', 'Activated', 'Paused', 'Resumed', 'Trialing'].flatMap((name) => [
          `subscription.${name.toLowerCase()}`,
          `Subscription${name}`,
        ]),
        'subscription.past_due',
        'SubscriptionPastDue',
      ],
      payment: ['transaction.payment_failed', 'TransactionPaymentFailed'],
    },
    paidEvents: ['transaction.paid', 'transaction.completed', 'TransactionPaid', 'TransactionCompleted'],
    time: { fields: ['occurred_at', 'occurredAt'], resolution: 'fine' },
    fetches: ['subscriptions.get', 'subscriptions.list', 'transactions.get', 'transactions.list'],
    order: 'any',
    ...redelivers('https://developer.paddle.com/webhooks/about/respond-to-webhooks', 'Up to 60 retries in three days.', [
      { kind: 'types', version: '3.10.0' },
      { kind: 'documented', address: 'https://developer.paddle.com/webhooks/about/how-webhooks-work', says: 'Order by `occurred_at`.' },
      { kind: 'documented', address: 'https://developer.paddle.com/changelog/2024/webhook-simulator', says: 'Times have microseconds.' },
    ]),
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
    packages: [],
    events: {},
    statusFields: [{ field: 'statuses', within: 'changes' }],
    time: { fields: ['timestamp'] },
    fetches: [],
    ...redelivers(
      'https://developers.facebook.com/docs/messenger-platform/faq',
      'Messenger retries until it gets a 200, and unsubscribes a webhook that keeps failing.',
      [{ kind: 'documented', address: 'https://github.com/WhatsApp/WhatsApp-Nodejs-SDK/blob/main/src/types/webhooks.ts' }],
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
    packages: ['twilio'],
    events: {},
    statusFields: [{ field: 'MessageStatus' }, { field: 'SmsStatus' }],
    fetches: [],
    order: 'any',
    evidence: [
      {
        kind: 'documented',
        address: 'https://www.twilio.com/docs/usage/webhooks/webhooks-connection-overrides',
        says: 'One retry if the connection fails, unless overrides in the URL of the webhook ask for more.',
      },
      { kind: 'source', version: '6.3.1', file: 'lib/webhooks/webhooks.js', says: 'the header and the functions that verify it' },
      { kind: 'documented', address: 'https://www.twilio.com/docs/messaging/guides/track-outbound-message-status' },
    ],
  },
  {
    title: 'LINE',
    headers: ['x-line-signature'],
    redelivery: 'never',
    acknowledgedBy: 'response',
    evidence: [
      {
        kind: 'documented',
        address: 'https://developers.line.biz/en/docs/messaging-api/receiving-messages/',
        says: 'It redelivers only if that is turned on for the channel.',
      },
    ],
  },
  {
    title: 'QStash',
    headers: ['upstash-signature'],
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
    packages: ['resend'],
    events: { delivery: ['email.sent'] },
    time: { fields: ['created_at'] },
    fetches: ['emails.get'],
    ...redelivers(
      'https://resend.com/docs/webhooks/retries-and-replays',
      'Up to eight attempts, the second after 5 s and the last after 27 h.',
      [{ kind: 'types', version: '6.45.0' }],
    ),
  },
  {
    title: 'Telegram',
    headers: ['x-telegram-bot-api-secret-token'],
    sendsToken: true,
    ...redelivers(
      'https://core.telegram.org/bots/api#setwebhook',
      'Repeats a request that gets no 2xx, for an unstated number of attempts.',
    ),
  },
  {
    title: 'Lemon Squeezy',
    packages: ['@lemonsqueezy/'],
    events: { subscription: ['created', 'updated', 'paused', 'unpaused', 'resumed'].map((name) => `subscription_${name}`) },
    paidEvents: ['order_created', 'subscription_payment_success'],
    payload: { event: 'subscription_updated', field: 'renews_at', beside: ['event_name', 'custom_data'] },
    time: { fields: ['updated_at'] },
    fetches: ['getSubscription', 'listSubscriptions'],
    ...redelivers('https://docs.lemonsqueezy.com/help/webhooks/webhook-requests', 'Up to three retries, until one gets a 200.', [
      { kind: 'types', version: '4.0.0' },
      { kind: 'documented', address: 'https://docs.lemonsqueezy.com/help/webhooks/event-types' },
    ]),
  },
  {
    title: 'Polar',
    packages: ['@polar-sh/'],
    events: {
      subscription: ['Created', 'Updated', 'Active', 'Uncanceled'].flatMap((name) => [
        `subscription.${name.toLowerCase()}`,
        `onSubscription${name}`,
      ]),
    },
    time: { fields: ['timestamp', 'modified_at', 'modifiedAt'], resolution: 'fine' },
    fetches: ['subscriptions.get', 'subscriptions.list', 'customers.getState', 'customers.getStateExternal'],
    paidEvents: ['order.paid'],
    order: 'attempted',
    ...redelivers('https://github.com/polarsource/polar/blob/main/docs/integrate/webhooks/delivery.mdx', 'Up to ten retries.', [
      { kind: 'types', version: '0.49.0', says: 'The handlers are those of @polar-sh/adapter-utils 0.4.6.' },
      { kind: 'documented', address: 'https://github.com/polarsource/polar/tree/main/server/polar/webhook', says: 'The order and time.' },
    ]),
  },
  {
    title: 'Razorpay',
    packages: ['razorpay'],
    events: {
      subscription: ['activated', 'updated', 'halted', 'paused', 'resumed'].map((name) => `subscription.${name}`),
      payment: ['payment.failed'],
    },
    time: { fields: ['created_at'], resolution: 'seconds' },
    fetches: ['subscriptions.fetch', 'subscriptions.all', 'payments.fetch', 'orders.fetch', 'orders.fetchPayments'],
    paidEvents: ['payment.captured', 'order.paid', 'payment_link.paid', 'subscription.charged'],
    confirms: { calls: ['payments.fetch', 'orders.fetch', 'validatePaymentVerification'], signedText: /^\??\|\??$/ },
    order: 'any',
    ...redelivers('https://razorpay.com/docs/webhooks/best-practices', 'Retries for 24 hours, until it gets a 2xx.', [
      { kind: 'source', version: '2.9.8', file: 'dist/resources' },
      { kind: 'source', version: '2.9.8', file: 'dist/utils/razorpay-utils.js', says: 'It signs `order_id|payment_id`.' },
      { kind: 'documented', address: 'https://razorpay.com/docs/webhooks/subscriptions' },
      { kind: 'documented', address: 'https://github.com/razorpay/markdown-docs/tree/master/webhooks', says: 'The order and payloads.' },
    ]),
  },
  {
    title: 'PayPal',
    packages: ['@paypal/'],
    events: {
      subscription: ['CREATED', 'ACTIVATED', 'UPDATED', 'SUSPENDED', 'PAYMENT.FAILED'].map((name) => `BILLING.SUBSCRIPTION.${name}`),
    },
    paidEvents: ['PAYMENT.CAPTURE.COMPLETED', 'PAYMENT.SALE.COMPLETED'],
    time: { fields: ['create_time'] },
    fetches: ['subscriptionsController.getSubscription'],
    order: 'any',
    ...redelivers('https://developer.paypal.com/api/rest/webhooks/rest/', 'Up to 25 retries in three days, in no order (a copy of 2022).', [
      {
        kind: 'source',
        version: '2.5.0',
        file: 'src/controllers/subscriptionsController.ts',
        says: 'listSubscriptions filters only FSS subscriptions by customer',
      },
      { kind: 'documented', address: 'https://developer.paypal.com/docs/subscriptions/reference/webhooks' },
      { kind: 'documented', address: 'https://developer.paypal.com/api/rest/webhooks/event-names/' },
    ]),
  },
  {
    title: 'Paystack',
    packages: ['@paystack/', 'paystack'],
    events: {},
    paidEvents: ['charge.success'],
    confirms: { calls: ['transaction.verify'], path: /\btransaction\/verify\b/ },
    fetches: [],
    ...redelivers('https://paystack.com/docs/payments/webhooks', 'The event, and retries for 72 hours (read in a copy).', [
      { kind: 'source', version: '1.0.1', file: 'src/apis/Transaction.ts', says: 'the confirmation, in @paystack/paystack-sdk' },
    ]),
  },
  {
    title: 'Flutterwave',
    packages: ['flutterwave-node-v3'],
    events: {},
    paidEvents: ['charge.completed'],
    confirms: { calls: ['Transaction.verify', 'Transaction.verify_by_tx'], path: /\btransactions\/(?:\?\/verify\b|verify_by_reference)/ },
    fetches: [],
    retryCaution: 'Flutterwave retries only if that is turned on in its dashboard, and only three times.',
    acknowledgedBy: 'response',
    evidence: [
      { kind: 'source', version: '1.4.1', file: 'services/transactions' },
      { kind: 'documented', address: 'https://developer.flutterwave.com/docs/integration-guides/webhooks/' },
      {
        kind: 'documented',
        address: 'https://developer.flutterwave.com/docs/webhooks',
        says: 'Three retries, 30 minutes apart, once they are enabled (read in a copy).',
      },
    ],
  },
];

export const stateSenders = senders.filter((sender): sender is StateSender => sender.events !== undefined);

/** Any other sender that signs its requests. */
export const hmacSender: Sender = { title: 'HMAC-signed', acknowledgedBy: 'response', evidence: [] };
