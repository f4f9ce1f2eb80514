/** Builds the site of a call that returns a failed message to its queue, from which it is delivered again without a delay. */
import { locate, type CallEvent, type FileUnit } from '../../../link/ir/index.ts';
import type { RetryConstruct } from '../../../link/program-facts.ts';
import { calleeText } from '../../../link/values/index.ts';

export function describeRequeue(unit: FileUnit, call: CallEvent): RetryConstruct {
  return {
    location: locate(unit, call.span),
    form: 'queue',
    what: `the requeue through ${calleeText(unit, call)}`,
    attempts: { kind: 'unknown', reason: 'the message may carry its attempt count' },
    delay: { kind: 'none' },
    jitter: { kind: 'no' },
    purpose: 'remote',
    lifetime: 'request',
    retries: 'all',
    runs: [],
    runsKnown: false,
    related: [],
  };
}
