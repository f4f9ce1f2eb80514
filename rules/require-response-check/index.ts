import { cures } from '../shared/advice/cures.ts';
import { defineRule } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'unchecked' | 'errorIgnored';

export default defineRule<object, MessageId>({
  id: 'require-response-check',
  description: 'Require a status check where an HTTP client resolves on errors.',
  question: 'Is the status of every response checked before its body is used?',
  fallacy: 'the network is homogeneous',
  severity: 'medium',
  preset: 'strict',
  items: ['1.5'],
  messages: {
    unchecked: {
      what: 'The response of `{what}` is used without a status check.',
      why: 'The call also resolves on 4xx and 5xx, so an error body is taken for data.',
      fix: cures.responseCheck.variants.property,
    },
    errorIgnored: {
      what: 'The `{advice}` that `{what}` returns is never checked.',
      why: 'The call does not throw, so a failure passes for success.',
      fix: cures.responseCheck.variants.property,
    },
  },
  judge: (sites) => sites.responses.map((site) => judgeUsage(site, 'checked', 'its status is read')),
});
