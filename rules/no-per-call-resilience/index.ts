import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import type { Note, ShortLivedGuard } from '../../src/link/program-facts.ts';

type MessageId = ShortLivedGuard['sort'];

export default defineRule<object, MessageId>({
  id: 'no-per-call-resilience',
  description: 'Disallow creating a circuit breaker, limiter or connection pool for each call.',
  question: 'Are circuit breakers, limiters and connection pools shared between calls?',
  fallacy: 'transport cost is zero',
  severity: 'medium',
  preset: 'recommended',
  items: ['2.1', '2.2'],
  messages: {
    breaker: {
      what: '`{what}` creates a new circuit breaker on every call.',
      why: 'A circuit breaker that sees only one call never opens.',
      fix: cures.sharedInstance.fix,
    },
    limiter: {
      what: '`{what}` creates a new limiter on every call.',
      why: 'A limiter that sees only one call limits nothing.',
      fix: cures.sharedInstance.fix,
    },
    connections: {
      what: '`{what}` opens new connections every time its function runs.',
      why: 'Every request pays for the handshakes, and under load the server runs out of connections.',
      fix: '{advice}',
    },
  },
  judge: ({ shortLived }) => shortLived.map(judgeGuard),
});

const UNCHECKED: Note = {
  tag: 'reconnect',
  inFix: true,
  text: "Check that it reconnects after a dropped connection, and listen for any `'error'` event.",
};

function adviceFor({ isSingleConnection }: ShortLivedGuard): string {
  return isSingleConnection === true ? cures.sharedInstance.variants.pool : cures.sharedInstance.fix;
}

function notesFor({ sort, isSafeToShare, needsWhenShared }: ShortLivedGuard): readonly Note[] {
  return sort !== 'connections' || isSafeToShare === true ? [] : [needsWhenShared ?? UNCHECKED];
}

function judgeGuard(guard: ShortLivedGuard): SiteVerdict<MessageId> {
  const { location, what, library, sort, life, related } = guard;
  switch (life.kind) {
    case 'kept':
      return holds(location, life.how);
    case 'unknown':
      return unknown(location, life);
    case 'call':
      return breaks(location, sort, { what, library: library.title, advice: adviceFor(guard) }, { related, notes: notesFor(guard) });
  }
}
