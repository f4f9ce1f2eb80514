import { cures } from '../shared/advice/cures.ts';
import { defineRule } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'ignoresAll' | 'swallowed' | 'neverOpens' | 'neverCloses' | 'noTimeout' | 'insideRetry' | 'statusIgnored';

export default defineRule<object, MessageId>({
  id: 'no-inert-breaker',
  description: 'Disallow circuit breakers that cannot do their job.',
  question: 'Does every circuit breaker see failures, open, and close again?',
  fallacy: 'the network is reliable',
  severity: 'medium',
  preset: 'strict',
  items: ['2.1'],
  messages: {
    ignoresAll: {
      what: 'The error filter of `{what}` excludes every error.',
      why: 'The breaker counts no failure and never opens.',
      fix: cures.breaker.variants.filter,
    },
    swallowed: {
      what: 'The action of `{what}` catches its own failures.',
      why: 'The breaker counts them as successes.',
      fix: cures.breaker.variants.rethrow,
    },
    statusIgnored: {
      what: 'The action of `{what}` returns a response without checking its status.',
      why: 'The request also resolves on 5xx, so the breaker counts a failing service as healthy.',
      fix: cures.breaker.variants.status,
    },
    neverOpens: {
      what: '`{what}` opens only above an error rate of 100%.',
      why: 'No outage reaches that.',
      fix: cures.breaker.variants.threshold,
    },
    neverCloses: {
      what: '`{what}` has an infinite reset time.',
      why: 'The breaker stays open for good or, if its timer overflows, does not stay open at all.',
      fix: cures.breaker.variants.reset,
    },
    noTimeout: {
      what: 'Neither `{what}` nor the call behind it has a timeout.',
      why: 'A call that hangs never counts as a failure.',
      fix: cures.breaker.variants.timeout,
    },
    insideRetry: {
      what: '`{what}` runs a breaker inside a retry of every error.',
      why: 'The rejections of the open breaker are retried too, so callers do not fail fast.',
      fix: cures.breaker.variants.order,
    },
  },
  judge: (sites) => sites.breakers.map((site) => judgeUsage(site, 'counting', 'it counts failures and can close again')),
});
