/** How often a consumer's failed message is redelivered, and where it ends. */
import type { Queue } from '../deployment/index.ts';
import type { ConsumerSite } from '../link/index.ts';
import type { SystemInput } from './build-system.ts';
import { lineOf } from './line.ts';
import type { ConsumerModel } from './model.ts';

type Policy = Pick<ConsumerModel, 'at' | 'redelivery' | 'redeliveryMs' | 'deadLetter' | 'failure'>;

const UNKNOWN_POLICY = { redelivery: 'unknown', redeliveryMs: undefined, deadLetter: 'unknown' } as const;

export function policyOfQueue({ at, deadLetter, visibilityTimeoutMs, isDeadLetterQueue }: Queue): Policy {
  const common = { at, redeliveryMs: visibilityTimeoutMs.value };
  if (deadLetter.value === true || isDeadLetterQueue) return { ...common, redelivery: 'limited', deadLetter: 'yes' };
  return deadLetter.value === false ? { ...common, redelivery: 'unlimited', deadLetter: 'no' } : { ...UNKNOWN_POLICY, ...common };
}

/** Returns the policy of a consumer in these files whose queue no manifest describes. */
export function policiesIn(files: readonly string[], input: SystemInput): (site: ConsumerSite) => Policy {
  const hasOwnDeadLetters = files
    .flatMap((path) => input.sitesOf(path).publishes)
    .some(({ callee, topics }) => [callee, ...topics.map(({ name }) => name)].some((name) => /dl[qt]|dead.?letter/i.test(name)));
  return (site) => policyOfCode(hasOwnDeadLetters || losesFailures(site, input) ? withUnknownDeadLetter(site) : site);
}

function policyOfCode({ location, redelivery, deadLetter, failure }: ConsumerSite): Policy {
  const common = { at: lineOf(location), failure, redeliveryMs: 'afterMs' in redelivery ? redelivery.afterMs : undefined };
  const isOnce = redelivery.kind === 'none';
  switch (deadLetter.kind) {
    case 'built-in':
      return { ...common, deadLetter: 'yes', redelivery: isOnce ? 'none' : 'job-options' };
    case 'configured':
      // An exchange gets only the messages that the handler rejects.
      if (isOnce) return { ...common, failure: undefined, deadLetter: 'no', redelivery: 'none' };
      return failure?.kind === 'rejects' ? { ...common, deadLetter: 'yes', redelivery: 'limited' } : { ...common, ...UNKNOWN_POLICY };
    case 'not-in-code':
      return { ...common, deadLetter: 'unknown', redelivery: isOnce ? 'none' : 'unknown' };
    case 'unsupported':
      return { ...common, deadLetter: 'no', redelivery: redelivery.kind === 'configured' ? 'unknown' : redelivery.kind };
  }
}

/** The handler acknowledges messages whose work failed, so it may never cause a redelivery. */
function losesFailures({ handler }: ConsumerSite, { sitesOf }: SystemInput): boolean {
  return (
    handler !== undefined &&
    sitesOf(handler.path).acknowledgements.some(
      ({ timing, location: { start } }) =>
        (timing.kind === 'swallowed' || timing.kind === 'before-work') &&
        handler.start.offset <= start.offset &&
        start.offset < handler.end.offset,
    )
  );
}

/** For a broker without dead-letter queues, where the service's own code decides what happens to a failed message. */
function withUnknownDeadLetter(site: ConsumerSite): ConsumerSite {
  return site.deadLetter.kind === 'unsupported' ? { ...site, deadLetter: { kind: 'not-in-code' } } : site;
}
