/** The webhooks that carry an object's state, and how a receiver can tell which state is the newest. An unset fact is not verified. */
import type { Evidence } from '../schema.ts';

/** A subscription's change other than its end, a payment's failure, or a message's status. */
export type StateKind = 'subscription' | 'payment' | 'delivery';

export interface StateSender {
  /** As in `webhookSenders`, if it is there. */
  readonly title: string;
  /** How the names of its packages start. */
  readonly packages: readonly string[];
  /** Events that a later one supersedes: their names, and the SDK's enum members and handlers. Senders share some names. */
  readonly events: Readonly<Partial<Record<StateKind, readonly string[]>>>;
  /** Its reports of a message's status have no name. Their handler reads `field`, which lies somewhere below `within`. */
  readonly statusFields?: readonly { readonly field: string; readonly within?: string }[];
  /** When the change happened, as the payload and the SDK spell it. 'fine' is a millisecond or less. */
  readonly time?: { readonly fields: readonly [string, ...string[]]; readonly resolution?: 'fine' | 'seconds' };
  /** Calls that return the current state: the end of a callee, or without a dot an export of its package. */
  readonly fetches: readonly string[];
  /** 'attempted': it holds an event back while earlier ones are pending, for a limited time. */
  readonly order?: 'any' | 'attempted';
  readonly evidence: readonly Evidence[];
}

export const stateSenders: readonly StateSender[] = [
  {
    title: 'Stripe',
    packages: ['stripe'],
    events: {
      subscription: ['customer.subscription.created', 'customer.subscription.updated', 'invoice.payment_failed'],
      payment: ['payment_intent.payment_failed', 'charge.failed'],
    },
    time: { fields: ['created'], resolution: 'seconds' },
    fetches: ['subscriptions.retrieve', 'subscriptions.list', 'paymentIntents.retrieve', 'charges.retrieve', 'invoices.retrieve'],
    order: 'any',
    evidence: [
      { kind: 'types', version: '23.4.0' },
      { kind: 'documented', address: 'https://docs.stripe.com/webhooks', says: 'No order is guaranteed (read in quotations).' },
    ],
  },
  {
    title: 'Paddle',
    packages: ['@paddle/'],
    events: {
      subscription: ['Created', 'Updated', 'Activated', 'Paused', 'Resumed'].flatMap((name) => [
        `subscription.${name.toLowerCase()}`,
        `Subscription${name}`,
      ]),
      payment: ['transaction.payment_failed', 'TransactionPaymentFailed'],
    },
    time: { fields: ['occurred_at', 'occurredAt'], resolution: 'fine' },
    fetches: ['subscriptions.get', 'subscriptions.list', 'transactions.get', 'transactions.list'],
    order: 'any',
    evidence: [
      { kind: 'types', version: '3.10.0' },
      { kind: 'documented', address: 'https://developer.paddle.com/webhooks/about/how-webhooks-work', says: 'Order by `occurred_at`.' },
      { kind: 'documented', address: 'https://developer.paddle.com/changelog/2024/webhook-simulator', says: 'Times have microseconds.' },
    ],
  },
  {
    title: 'Lemon Squeezy',
    packages: ['@lemonsqueezy/'],
    events: { subscription: ['created', 'updated', 'paused', 'unpaused', 'resumed'].map((name) => `subscription_${name}`) },
    time: { fields: ['updated_at'] },
    fetches: ['getSubscription', 'listSubscriptions'],
    evidence: [{ kind: 'types', version: '4.0.0' }],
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
    order: 'attempted',
    evidence: [
      { kind: 'types', version: '0.49.0', says: 'The handlers are those of @polar-sh/adapter-utils 0.4.6.' },
      { kind: 'documented', address: 'https://github.com/polarsource/polar/tree/main/server/polar/webhook', says: 'The order and time.' },
    ],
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
    order: 'any',
    evidence: [
      { kind: 'source', version: '2.9.8', file: 'dist/resources' },
      { kind: 'documented', address: 'https://razorpay.com/docs/webhooks/subscriptions' },
      { kind: 'documented', address: 'https://github.com/razorpay/markdown-docs/tree/master/webhooks', says: 'The order and payloads.' },
    ],
  },
  {
    title: 'Resend',
    packages: ['resend'],
    events: { delivery: ['email.sent'] },
    time: { fields: ['created_at'] },
    fetches: ['emails.get'],
    evidence: [{ kind: 'types', version: '6.45.0' }],
  },
  {
    title: 'Twilio',
    packages: ['twilio'],
    events: {},
    statusFields: [{ field: 'MessageStatus' }, { field: 'SmsStatus' }],
    fetches: [],
    order: 'any',
    evidence: [{ kind: 'documented', address: 'https://www.twilio.com/docs/messaging/guides/track-outbound-message-status' }],
  },
  {
    title: 'Meta',
    packages: [],
    events: {},
    statusFields: [{ field: 'statuses', within: 'changes' }],
    time: { fields: ['timestamp'] },
    fetches: [],
    evidence: [{ kind: 'documented', address: 'https://github.com/WhatsApp/WhatsApp-Nodejs-SDK/blob/main/src/types/webhooks.ts' }],
  },
];
