import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, fill, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import { retryNotes, throttlingNote } from '../shared/advice/retry-notes.ts';
import type { Note, PermanentErrorRetry } from '../../src/link/program-facts.ts';

type MessageId = 'all' | 'filter' | 'smtp';

export default defineRule<object, MessageId>({
  id: 'no-retry-on-permanent-error',
  description: 'Disallow retrying a request after a permanent error.',
  question: 'Do retries stop at once on a permanent error?',
  fallacy: 'the network is reliable',
  severity: 'low',
  preset: 'strict',
  items: ['3.5'],
  messages: {
    all: {
      what: '`{callee}` is retried after any error, even a permanent one.',
      why: 'Such a request fails again every time, which adds load and delays the error.',
      fix: '{remedy}',
    },
    filter: {
      what: '`{callee}` is retried even after 400, 401, 403, 404 and 422.',
      why: 'Such a request fails again every time, which adds load and delays the error.',
      fix: '{remedy}',
    },
    smtp: {
      what: '`{callee}` is retried even after a permanent SMTP 5xx reply.',
      why: 'Such a request fails again every time, which adds load and delays the error.',
      fix: cures.transientRetries.variants.smtp,
    },
  },
  judge: ({ permanents }) => permanents.map(judgeRetry),
});

function judgeRetry(retry: PermanentErrorRetry): SiteVerdict<MessageId> {
  const { location, what, call, tried, replyCodes } = retry;
  switch (tried.kind) {
    case 'some':
      return holds(location, 'only some errors are retried');
    case 'unknown':
      return unknown(location, tried);
    case 'permanent':
    case 'all':
      return breaks(
        location,
        tried.kind === 'permanent' ? 'filter' : replyCodes === 'smtp' ? 'smtp' : 'all',
        { what, callee: call.callee, library: call.library.title, remedy: remedyFor(retry) },
        { related: [{ location: call.location, message: `${call.callee} is retried` }], notes: notesFor(retry) },
      );
  }
}

function remedyFor({ replyCodes, clientErrors = [] }: PermanentErrorRetry): string {
  const { variants } = cures.transientRetries;
  return replyCodes === undefined
    ? fill(variants.status, { statuses: [...new Set([...clientErrors, 429])].join(', ') })
    : variants.noStatus;
}

function notesFor({ replyCodes, throttlesWith }: PermanentErrorRetry): readonly Note[] {
  if (replyCodes === 'smtp') return [retryNotes.smtp];
  return throttlesWith === undefined ? [] : [throttlingNote(throttlesWith)];
}
