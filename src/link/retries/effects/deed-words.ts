/** Names and addresses that say that something is created, charged, sent or added. */

const making = new Set([
  'create', 'add', 'insert', 'append', 'new', 'place', 'book', 'order', 'reserve', 'issue', 'grant', 'award', 'provision', 'deploy', 'submit', 'record', 'track', 'increment',
  'charge', 'pay', 'bill', 'capture', 'refund', 'transfer', 'credit', 'debit', 'deposit', 'withdraw', 'purchase', 'buy', 'checkout', 'redeem', 'finalize', 'mint',
  'send', 'resend', 'post', 'push', 'publish', 'broadcast', 'emit', 'enqueue', 'dispatch', 'deliver', 'ship', 'notify', 'alert', 'remind', 'invite', 'report', 'comment', 'reply', 'tweet',
  'start', 'trigger', 'launch', 'schedule',
]);

/** What is looked up or worked out, and what is only a way in: a second one is left unused. */
const keptNowhere = /^(fees?|estimates?|history|status(es)?|quotes?|previews?|costs?|rates?|summary|totals?|count|details|info|by|sort|results|stats|query|queries|embeddings?|completions?|transcriptions?|translations?|moderations?|classifications?|prompts?|tokens?|credentials|sessions?|logins?|signatures?|urls?|index|indexes|indices|heartbeats?|pings?|streams?|metrics?|telemetry)$/;

/** Words of a function that sends whatever it is told. */
const ofTransport = /^(send|post|axios|got|ky|do|run|make|try|attempt|once|with|retry|retries|backoff|timeout|json|data|body|payload|form|file|raw|internal|rpc|command|chunk|to|fn|work|task|operation|action|handler)$/;

const delivered = /^(webhooks?|hooks|notifications?|sms)$/;

export function wordsIn(name: string): readonly string[] {
  return name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase().split(/[^a-z]+/).filter((word) => word !== '');
}

/** `postJson`, `sendWithRetry`. */
export const isTransport = (name: string): boolean => wordsIn(name).every((word) => ofTransport.test(word));

/** What a thing has once, however often it is added. */
const intoSet = /^add(Label|Tag|Role|Assignee|Reviewer|Collaborator|Reaction)s?(To[A-Z]\w*)?$/i;

/** `createOrder`, `getOrCreateCustomer`; and not `transferFee`, `createUploadSession` or `addLabels`. */
export function namesDeed(name: string): boolean {
  const words = wordsIn(name);
  const verbs = words.filter((_, index) => index === 0 || /^(or|and|batch|bulk)$/.test(words[index - 1] ?? ''));
  return verbs.some((verb) => making.has(verb)) && !isKeptNowhere(name) && !intoSet.test(name);
}

export const isKeptNowhere = (name: string): boolean => keptNowhere.test(wordsIn(name).at(-1) ?? '');

/** `callWebhook`, `hooks.example.com`: whoever is told twice acts twice. */
export const namesDelivery = (text: string): boolean => wordsIn(text).some((word) => delivered.test(word));

/** The last part of a path: a deed (`/charge`, `/chat.postMessage`), or a collection, to which a POST adds (`/orders`). */
export function isPlaceOfDeed(part: string): boolean {
  const last = part.replace(/\.json$/, '').split(/[.:]/).at(-1) ?? '';
  return namesDeed(last) || (/^[a-z_-]{2,}[^su]s$/i.test(last) && !isKeptNowhere(last));
}
