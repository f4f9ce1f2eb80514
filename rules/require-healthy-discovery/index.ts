import { defineRule, safeguarded } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'unfiltered';

export default defineRule<object, MessageId>({
  id: 'require-healthy-discovery',
  description: 'Require that traffic goes only to instances that the registry reports as healthy.',
  question: 'Are failing instances left out when an address is chosen?',
  fallacy: 'topology does not change',
  severity: 'medium',
  preset: 'strict',
  items: ['5.2'],
  messages: {
    unfiltered: {
      what: 'Requests go to instances from `{what}`, including failing ones.',
      why: 'An instance that fails its health check gets traffic for as long as it is registered.',
      fix: '{advice}.',
    },
  },
  judge: (sites) => sites.instanceLookups.map((site) => judgeUsage(site, 'healthy', 'failing instances are left out', safeguarded)),
});
