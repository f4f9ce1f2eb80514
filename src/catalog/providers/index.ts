/** Facts about providers' services, whichever library calls them. */
export { stateSenders, type StateKind, type StateSender } from './state-events.ts';
export { hmacSender, webhookSenders, type WebhookSender } from './webhook-senders.ts';
export { type PaymentKey, paymentKeyNote, paymentKeys, billingItem, cappingField } from './payment-keys.ts';
export { cancellations, type Cancellation } from './cancellations.ts';
