import { cures } from '../shared/advice/cures.ts';
import { defineRule, safeguarded } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'noExpiry' | 'notRemoved' | 'hooksDisabled';

export default defineRule<object, MessageId>({
  id: 'require-deregistration',
  description: 'Require a registered instance to expire, and to be removed on SIGTERM.',
  question: 'Does every instance leave the registry when it stops?',
  fallacy: 'topology does not change',
  severity: 'medium',
  preset: 'strict',
  items: ['5.4'],
  messages: {
    noExpiry: {
      what: '`{what}` registers an instance with no TTL or health check.',
      why: 'After a crash, clients keep getting its address.',
      fix: cures.deregistration.variants.expiry,
    },
    notRemoved: {
      what: 'The instance that `{what}` registers is not removed on `SIGTERM`.',
      why: 'After each deployment, clients call a stopped instance until the registry notices.',
      fix: cures.deregistration.variants.handler,
    },
    hooksDisabled: {
      what: 'The shutdown hook that undoes `{what}` never runs on `SIGTERM`.',
      why: 'NestJS shutdown hooks are off by default, so clients keep calling a stopped instance.',
      fix: cures.deregistration.variants.nest,
    },
  },
  judge: (sites) => sites.registrations.map((site) => judgeUsage(site, 'removed', 'the instance is removed on SIGTERM', safeguarded)),
});
