import { cures } from '../shared/advice/cures.ts';
import { breaks, defineRule, holds, notApplicable, unknown, type SiteVerdict } from '../shared/core/define-rule.ts';
import { lowIfPerProcess, lowIfQueueOption } from '../shared/harm/low-severity.ts';
import { withMeans } from '../shared/advice/retry-notes.ts';
import { whySlowEnough } from '../shared/judges/slow-retries.ts';
import { doubtedVerdict, judgeStoredJitter } from '../shared/judges/stored-retries.ts';
import type { Location, RetryConstruct } from '../../src/link/program-facts.ts';

export type MessageId = 'none' | 'branch' | 'contention';

const IN_STEP =
  'When many calls fail at once, as in a batch, a busy worker or a fleet of clients, they retry together and can overload the service.';

export default defineRule<object, MessageId>({
  id: 'require-jitter',
  description: 'Require jitter in the delay between retry attempts.',
  question: 'Does every retry delay include jitter?',
  fallacy: 'the network is reliable',
  severity: 'medium',
  preset: 'recommended',
  items: ['3.3'],
  messages: {
    none: {
      what: '{delay} has no jitter.',
      why: IN_STEP,
      fix: '{remedy}',
    },
    branch: {
      what: '{delay} has no jitter.',
      why: IN_STEP,
      fix: '{remedy}',
    },
    contention: {
      what: 'The delay between attempts to take a lock has no jitter.',
      why: 'Waiting clients all try at the same moment and keep colliding.',
      fix: '{remedy}',
    },
  },
  judge: ({ retries }) => retries.flatMap(judgeWithStarters),
});

/** A retry and the listeners that start it get one finding, at the first delay without jitter. Its edit covers the others too. */
function judgeWithStarters(retry: RetryConstruct): readonly SiteVerdict<MessageId>[] {
  const starters = retry.loopback === true ? [] : (retry.starters ?? []);
  const verdicts = [judgeRetry(retry), ...starters.map(judgeRetry).filter(({ verdict }) => verdict === 'breaks' || verdict === 'unknown')];
  const [first, ...others] = verdicts.filter((one) => one.verdict === 'breaks');
  if (first === undefined || others.length === 0) return verdicts;
  const changes = new Map([first, ...others].flatMap(({ delayChanges = [] }) => delayChanges).map((change) => [change.span[0], change]));
  const related = [...(first.related ?? []), ...others.map(({ location }) => ({ location, message: 'this delay has no jitter either' }))];
  return [
    ...verdicts.filter(({ verdict }) => verdict !== 'breaks'),
    { ...first, related, ...(first.delayChanges && { delayChanges: [...changes.values()] }) },
  ];
}

/** A retry is reported if its delay is seen to have no random part, unless its attempts are too few or too far apart to pile up. */
function judgeRetry(retry: RetryConstruct): SiteVerdict<MessageId> {
  const { location, delay, jitter, stored } = retry;
  // The time of the next attempt is kept in a table or queue, as in `next_run_at = now() + delay`.
  if (stored !== undefined) return doubtedVerdict(retry, 'require-jitter') ?? judgeStoredJitter(retry, stored);
  if (retry.loopback === true) return notApplicable(location, 'it calls only this machine');
  if (retry.failover === true) return notApplicable(location, 'each attempt takes the next API key, so it is a failover');
  if (delay.kind === 'none') return notApplicable(location, 'there is no delay to randomise; see require-backoff');
  const fewAttempts = whyFewEnough(retry);
  if (fewAttempts !== undefined) return holds(location, fewAttempts);
  const lowRate = whyRateIsLow(retry);
  if (lowRate !== undefined) return holds(location, lowRate);
  if (delay.kind === 'server-directed') return holds(location, 'the server sets the delay');
  if (jitter.kind === 'no' && retry.unsupported?.jitter === true) return unknown(location, { reason: 'the library has no jitter option' });
  switch (jitter.kind) {
    case 'yes':
      return holds(location, 'the delay has jitter');
    case 'unknown':
      return unknown(location, jitter);
    case 'no':
      return delay.kind === 'unknown' ? unknown(location, delay) : breaksAt(retry, jitter);
  }
}

/** Start-up is not always exempt: replicas that are deployed together start together, so a backoff from short delays causes bursts. */
function whyRateIsLow(retry: RetryConstruct): string | undefined {
  const { lifetime, delay, purpose, form } = retry;
  // A library retry at start-up usually waits for a dependency, so only hand-written retries count here.
  const retriesRequest = delay.kind === 'growing' && purpose !== 'connection' && (form === 'loop' || form === 'recursion');
  const waitsForDependency = lifetime === 'start' && !retriesRequest;
  if (waitsForDependency) return 'it waits for a dependency at start-up, at a low rate';
  // A fixed delay of a minute or more is slow enough. If only one branch has such a delay, the others still cause bursts.
  return delay.kind === 'constant' && delay.mixed === true ? undefined : whySlowEnough(retry);
}

/** Database conflicts are brief, and code that reduces a library's default retries to one adds no load. */
function whyFewEnough({ attempts, purpose, healthCheck, asUnasked }: RetryConstruct): string | undefined {
  if (attempts.kind !== 'finite' || attempts.count === undefined) return undefined;
  if (attempts.count <= 1) return 'it makes only one attempt';
  if (attempts.count === 2 && asUnasked === true) return "the library's default retries are reduced to one";
  if (healthCheck === true && attempts.count <= 3) return 'a health check with at most three attempts';
  return purpose === 'local-conflict' && attempts.count <= 3 ? 'at most three attempts on a database conflict' : undefined;
}

function breaksAt(
  retry: RetryConstruct,
  { at, inHelper }: { readonly at?: Location; readonly inHelper?: Location },
): SiteVerdict<MessageId> {
  const { location, what, library, purpose, remedy, related, jitterChanges, delayChanges } = retry;
  const branch = inHelper ?? at;
  const place = branch?.path === location.path ? 'line ' : `${branch?.path ?? ''}:`;
  const messageId = at ? 'branch' : purpose === 'contention' ? 'contention' : 'none';
  const data = {
    what,
    library: library?.title ?? '',
    line: String(branch?.start.line ?? ''),
    delay: branch ? `The retry delay at ${place}${String(branch.start.line)}` : 'The delay between retry attempts',
    remedy: remedy?.jitter ?? withMeans(cures.backoff.variants.addedJitter, remedy?.means?.jitter),
  };
  return breaks(location, messageId, data, {
    related: branch ? [{ location: branch, message: 'this delay has no jitter' }, ...related] : related,
    notes: remedy?.delayNotes,
    changes: jitterChanges,
    delayChanges,
    ...(retry.delay.kind === 'constant' &&
      purpose !== 'contention' && { editNote: 'This mends only the jitter: the delay still has no backoff.' }),
    ...lowIfPerProcess(retry),
    ...lowIfQueueOption(retry),
  });
}
