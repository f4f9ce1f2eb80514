import { defineRule } from '../define-rule.ts';
import { judgeUsage } from '../usage.ts';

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
      what: 'The watch of {what} is not set again.',
      why: 'It fires once, so every later change is missed.',
      fix: 'Repeat the read from the watcher, and pass the watcher again.',
    },
    endsOnClose: {
      what: 'The watch of {what} is not resumed when it closes.',
      why: 'The server closes watches routinely, and later changes are missed.',
      fix: 'In the done callback, list and watch again after a delay.',
    },
    endsOnError: {
      what: 'The watch of {what} is not restarted after an error.',
      why: 'The client does not resume a failed watch, so later changes are missed.',
      fix: "In an 'error' listener, reload the state and start the watch again, with capped exponential backoff.",
    },
    skipsChanges: {
      what: 'The watch of {what} is restarted without reloading its keys.',
      why: 'After a compaction the missed changes are never delivered, so the loaded state stays stale.',
      fix: 'Read the keys again, and watch from the revision after that read.',
    },
    dropsIndex: {
      what: '{what} repeats a blocking query without the index of the last response.',
      why: 'The query returns at once instead of waiting for a change.',
      fix: "Pass that index to the next query, or use the client's watch().",
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: (sites) => sites.watches.map((site) => judgeUsage(site, 'resumed', 'the watch is resumed, or the process exits')),
});
