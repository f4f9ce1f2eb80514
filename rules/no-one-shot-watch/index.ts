import { cures } from '../shared/advice/cures.ts';
import { defineRule, safeguarded } from '../shared/core/define-rule.ts';
import { judgeUsage } from '../shared/judges/usage.ts';

export type MessageId = 'firesOnce' | 'endsOnClose' | 'endsOnError' | 'skipsChanges' | 'dropsIndex';

export default defineRule<object, MessageId>({
  id: 'no-one-shot-watch',
  description: 'Disallow watches that are not resumed when they end.',
  question: 'Is every watch resumed after it fires, closes or fails?',
  fallacy: 'coordination',
  severity: 'medium',
  preset: 'strict',
  items: ['5.6'],
  messages: {
    firesOnce: {
      what: 'The watch of `{what}` is not set again after it fires.',
      why: 'It fires once, so every later change is missed.',
      fix: cures.resumeWatch.variants.rearm,
    },
    endsOnClose: {
      what: 'The watch of `{what}` is not resumed when it closes.',
      why: 'The server closes watches routinely, and later changes are missed.',
      fix: cures.resumeWatch.variants.onClose,
    },
    endsOnError: {
      what: 'The watch of `{what}` is not restarted after an error.',
      why: 'The client does not resume a failed watch, so later changes are missed.',
      fix: cures.resumeWatch.variants.onError,
    },
    skipsChanges: {
      what: 'The watch of `{what}` is restarted without reloading its keys.',
      why: 'After a compaction the missed changes are never delivered, so the loaded state stays stale.',
      fix: cures.resumeWatch.variants.revision,
    },
    dropsIndex: {
      what: "`{what}` repeats a blocking query without the last response's index.",
      why: 'The query returns at once instead of waiting for a change.',
      fix: cures.resumeWatch.variants.index,
    },
  },
  judge: (sites) => sites.watches.map((site) => judgeUsage(site, 'resumed', 'the watch is resumed, or the process exits', safeguarded)),
});
