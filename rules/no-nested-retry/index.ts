import { cures } from '../cures.ts';
import { breaks, defineRule, fill, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import { retryNotes } from '../retry-notes.ts';
import type { Location, Note, RetryConstruct, RetryLayer, RetryNest } from '../../src/link/program-facts.ts';

export type MessageId = 'product' | 'unknown';

export default defineRule<object, MessageId>({
  id: 'no-nested-retry',
  description: 'Disallow a retry inside a retry: their attempts multiply.',
  question: 'Is each remote call retried at one layer only?',
  fallacy: 'the network is reliable',
  severity: 'high',
  preset: 'recommended',
  items: ['3.6'],
  messages: {
    product: {
      what: 'Nested retries can turn one `{callee}` call into {total} requests.',
      why: "Their attempts multiply, {product}, and so does the caller's wait.",
      fix: '{remedy}',
    },
    unknown: {
      what: 'Nested retries multiply the requests of one `{callee}` call.',
      why: 'It can become {product} requests, times an attempt count that could not be resolved.',
      fix: '{remedy}',
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: ({ nests, retries }) => [...nests.map(judgeNest), ...retries.filter((retry) => !isNested(retry, nests)).map(judgeUnnested)],
});

function judgeNest(nest: RetryNest): SiteVerdict<MessageId> {
  const { location, role, layers, call, related } = nest;
  const [outermost] = layers;
  if (role === 'inner' || outermost === undefined)
    return notApplicable(location, `it is nested in the retry at ${placeOf(outermost?.location ?? location)}`);
  if (layers.some(({ endless }) => endless === true)) return unknown(location, { reason: 'the retry inside it has no limit' });
  // The inner retry may be configured for one attempt, or its time limit may end it before a second.
  if (layers.slice(1).every(({ attempts }) => attempts === undefined))
    return unknown(location, { reason: 'cannot tell whether the inner call makes more than one attempt' });
  const total = totalOf(layers);
  const { fix, notes } = remedyOf(nest);
  const data = {
    what: outermost.what,
    callee: call.callee,
    product: productOf(layers.filter(({ attempts }) => attempts !== undefined)),
    total: String(total ?? ''),
    remedy: fix,
  };
  return breaks(location, total === undefined ? 'unknown' : 'product', data, {
    related,
    notes,
    yieldsTo: { rules: ['require-retry-limit', 'require-backoff'], at: [location] },
  });
}

function totalOf(layers: readonly RetryLayer[]): number | undefined {
  return layers.reduce<number | undefined>(
    (product, { attempts }) => (product === undefined || attempts === undefined ? undefined : product * attempts),
    1,
  );
}

/** `3 × 4 × 3 (AWS SDK default) = 36`, for layers whose attempt counts are known. */
function productOf(layers: readonly RetryLayer[]): string {
  const factors = layers.map((layer) => `${String(layer.attempts)}${noteOf(layer)}`);
  return `${factors.join(' × ')}${factors.length > 1 ? ` = ${String(totalOf(layers))}` : ''}`;
}

function noteOf({ by, library, answers }: RetryLayer): string {
  const notes = [
    ...(by === 'default' ? [`${library ?? 'library'} default`] : []),
    ...(answers === undefined ? [] : [`only on ${answers.join(' or ')}`]),
  ];
  return notes.length === 0 ? '' : ` (${notes.join(', ')})`;
}

/** Prefers to keep the innermost layer, which understands the service: its statuses, its Retry-After and its keys. */
function remedyOf({ layers, repeatsOnlyCall, innerIsNarrower }: RetryNest): { readonly fix: string; readonly notes?: readonly Note[] } {
  const { variants } = cures.singleRetryLayer;
  const { location, library = 'the library', key, off, attemptsOption, obeysRetryAfter, clientErrors } = layers.at(-1) ?? {};
  const isInJob = layers[0]?.by === 'queue';
  const removable = repeatsOnlyCall === true && innerIsNarrower !== true;
  if (removable && !isInJob && clientErrors?.includes(429) === false) return { fix: fill(variants.keepRateLimit, { library }) };
  // Turning off a layer that makes its own key would leave only retries that send a new one.
  if (key === 'automatic') return { fix: fill(repeatsOnlyCall === true || isInJob ? variants.keepKeyed : variants.moveKeyed, { library }) };
  if (isInJob) return { fix: variants.removeInJob };
  if (innerIsNarrower === true) return { fix: variants.otherErrors };
  if (removable)
    return { fix: attemptsOption === undefined ? variants.removeOuter : fill(variants.remove, { library, option: attemptsOption }) };
  if (off === undefined) return { fix: fill(variants.move, { inner: location ? placeOf(location) : 'the call' }) };
  const duty = dutyOf(obeysRetryAfter === true, clientErrors);
  return { fix: fill(key === 'given' ? variants.keyFirst : variants.option, { off, library, duty }), notes: [retryNotes.sharedClient] };
}

/** What the outer retry must take over from a library whose retries are turned off. */
function dutyOf(obeysRetryAfter: boolean, clientErrors: readonly number[] = []): string {
  const duties = [...(obeysRetryAfter ? ['wait for `Retry-After`'] : []), ...clientErrors.map((status) => `retry ${String(status)}`)];
  return duties.length === 0 ? '' : `, and ${duties.join(' and ')} yourself`;
}

function placeOf({ path, start }: Location): string {
  return `${path}:${String(start.line)}`;
}

// ------------------------------------------------------------------------------------------------ retries that are not nested

function isNested({ location }: RetryConstruct, nests: readonly RetryNest[]): boolean {
  return nests.some((nest) => nest.location.start.offset === location.start.offset);
}

function judgeUnnested({ location, attempts, purpose, runsKnown, unresolved }: RetryConstruct): SiteVerdict<MessageId> {
  if (purpose !== 'remote' && purpose !== 'handed' && purpose !== 'unknown') return notApplicable(location, 'it does not repeat a request');
  if (attempts.kind === 'finite' && attempts.count === 1) return notApplicable(location, 'it makes only one attempt');
  if (!runsKnown || purpose !== 'remote')
    return unknown(location, { reason: 'some of the retried code could not be resolved', unresolved });
  if (attempts.kind === 'endless') return unknown(location, { reason: 'a retry with no limit is not searched for inner retries' });
  return holds(location, 'no other retry was found inside it');
}
