import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { Location, Note, RetryConstruct, RetryLayer, RetryNest } from '../../src/link/program-facts.ts';

export type MessageId = 'product' | 'unknown';

export default defineRule<object, MessageId>({
  id: 'no-nested-retry',
  description: 'Disallow a retry inside a retry: their attempts multiply.',
  question: 'Is each remote call retried at one layer only?',
  fallacy: 'the network is reliable',
  severity: 'low',
  preset: 'recommended',
  items: ['3.6'],
  messages: {
    product: {
      what: 'Nested retries can turn one `{callee}` call into {total} requests.',
      why: "Their attempts multiply, {product}, and so does the caller's wait.",
      fix: cures.singleRetryLayer.fix,
    },
    unknown: {
      what: 'Nested retries multiply the requests of one `{callee}` call.',
      why: 'It can become {product} requests, times an attempt count that could not be resolved.',
      fix: cures.singleRetryLayer.fix,
    },
  },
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
  const data = {
    what: outermost.what,
    callee: call.callee,
    product: productOf(layers.filter(({ attempts }) => attempts !== undefined)),
    total: String(total ?? ''),
    remedy: cures.singleRetryLayer.fix,
  };
  return breaks(location, total === undefined ? 'unknown' : 'product', data, {
    related,
    notes: layers.flatMap(libraryNotes),
    yieldsTo: { rules: ['require-retry-limit', 'require-backoff'], at: [location], onlyAboveLow: true },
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

function libraryNotes({ library = 'the library', key, off }: RetryLayer): readonly Note[] {
  // Turning off a layer that makes its own key would leave only retries that send a new one.
  if (key === 'automatic')
    return [{ tag: 'own key', inFix: true, text: `Pass your own key first: ${library} makes a new one for each outer attempt.` }];
  if (off === undefined) return [];
  const text = `\`${off}\` turns off the retries of ${library}. A client's setting covers all its calls, even those with no other retry.`;
  return [{ tag: `switch of ${library}`, inFix: true, text }];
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
