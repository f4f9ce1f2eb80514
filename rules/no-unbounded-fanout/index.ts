import { breaks, defineRule, holds, unknown, type SiteVerdict } from '../define-rule.ts';
import type { FanOut } from '../../src/link/program-facts.ts';

export interface Options {
  /** Lists count that nothing bounds, though nothing shows that they are long. */
  readonly unseen: boolean;
}

export type MessageId = 'unbounded' | 'queued' | 'pooled';

export default defineRule<Options, MessageId>({
  id: 'no-unbounded-fanout',
  description: 'Disallow starting a remote call for every element of a collection that the code does not bound.',
  question: 'Is the number of remote calls that start together bounded?',
  fallacy: 'bandwidth is infinite',
  severity: 'medium',
  preset: 'recommended',
  items: ['2.2'],
  messages: {
    unbounded: {
      what: '{what} starts {callee} for {collection} at once, and {why}.',
      why: 'A long list opens as many connections together: the peer throttles or falls over, and this process holds all the answers.',
      fix: 'Let only so many run at a time (p-limit, p-map with concurrency, chunks of a fixed size), or use a batch call of the peer.',
    },
    queued: {
      what: '{what} starts {callee} for {collection} at once, and {why}.',
      why: 'The client has {underWay} under way at a time: a long list waits in memory, and whatever else the client is asked for waits behind it.',
      fix: 'Let only so many run at a time (p-limit, p-map with concurrency, chunks of a fixed size), or use a batch call of the peer.',
    },
    pooled: {
      what: '{what} starts {callee} for {collection} at once, and {why}.',
      why: 'A long list takes every connection to the database: all other queries of this process wait behind it, or time out.',
      fix: 'Ask for all of them in one query, or let only so many run at a time (p-limit, chunks of a fixed size).',
    },
  },
  options: {
    schema: {
      type: 'object',
      properties: { unseen: { type: 'boolean', description: 'Report lists of unknown length, too: what callers hand over, one answer of another service, the rows of one thing; and queries to the own database over a long list.' } },
      additionalProperties: false,
    },
    defaults: { unseen: false },
    strict: { unseen: true },
  },
  judge: ({ fanouts }, options) => fanouts.map((site) => judgeFanOut(site, options)),
});

function judgeFanOut({ location, what, collection, call, underWay, pooled, size, related }: FanOut, { unseen }: Options): SiteVerdict<MessageId> {
  switch (size.kind) {
    case 'bounded': return holds(location, `bounded by ${size.by}`);
    case 'unknown': return unknown(location, { ...size, reason: `the length of the list is not known: ${size.reason}` });
    case 'unbounded':
      if (size.unseen === true && !unseen) return unknown(location, { reason: `${size.why}, and nothing shows that it is long` });
      if (pooled === true && !unseen) return unknown(location, { reason: 'they are queries, which wait for a connection of the pool' });
      return breaks(location, pooled === true ? 'pooled' : underWay === undefined ? 'unbounded' : 'queued', {
        what, callee: call.callee, library: call.library.title, collection, why: size.why, ...(underWay === undefined ? {} : { underWay: String(underWay) }),
      }, { related });
  }
}
