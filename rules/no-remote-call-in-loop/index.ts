import { cures } from '../cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../define-rule.ts';
import type { CallLoop } from '../../src/link/program-facts.ts';

export type MessageId = 'perElement';

export default defineRule<object, MessageId>({
  id: 'no-remote-call-in-loop',
  description: 'Disallow one awaited remote call for each element of a collection.',
  question: 'Are remote calls over a collection batched?',
  fallacy: 'latency is zero',
  severity: 'low',
  preset: 'strict',
  items: ['2.3'],
  messages: {
    perElement: {
      what: '{callee} waits for {library} once for each element of {collection}.',
      why: 'The round trips add up, so latency grows with the data.',
      fix: cures.boundedConcurrency.variants.loop,
    },
  },
  options: { schema: { type: 'object', properties: {}, additionalProperties: false }, defaults: {} },
  judge: (sites) => sites.callLoops.map(judge),
});

function judge({ location, callee, reaches, collection, pattern, path }: CallLoop): SiteVerdict<MessageId> {
  switch (pattern) {
    case 'per-element':
      return breaks(
        location,
        'perElement',
        { callee, library: reaches.library.title, collection },
        { related: path, cause: path.at(-1)?.location },
      );
    case 'batched':
      return holds(location, 'each call handles a batch');
    case 'bounded':
      return holds(location, 'the collection is bounded');
    case 'possibly-paced':
      return unknown(location, { reason: 'a deeply nested call may pause the loop' });
    case 'paced':
      return notApplicable(location, 'the loop pauses on purpose');
    case 'stops-early':
      return notApplicable(location, 'an iteration decides whether the next one runs');
    case 'unresolved':
      return unknown(location, { reason: 'the size of the collection could not be resolved' });
  }
}
