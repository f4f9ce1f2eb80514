/** Does any call use the default delay of a queue or wrapper? A default that no call uses becomes unknown, so it is not reported. */
import { callersOf, factsOf, functionOf } from '../../../link/callgraph/index.ts';
import type { Unknown } from '../../../link/program-facts.ts';
import type { Abstract, CallRef, FunctionValue, Program } from '../../../link/values/index.ts';
import { lookUpOption } from '../../../models/settings/index.ts';
import { jobHandlers } from '../effects/job-handlers.ts';
import { isBypassedQueue, isOnlyConsumed } from './bypassed-queues.ts';
import { unsplitOptionValues, type RetrySchedule } from './config.ts';
import { optionSites, optionSitesInScope, retryFactsNamed, type OptionSite } from './site.ts';

const NO_RETRIED_JOB: Unknown = { kind: 'unknown', reason: 'no job with more than one attempt was found' };
const BYPASSED: Unknown = { kind: 'unknown', reason: 'no job is added through this queue, and a flow ignores its defaults' };
const ONLY_CONSUMED: Unknown = { kind: 'unknown', reason: 'nothing injects this queue, so no job gets its defaults' };
const OVERRIDDEN: Unknown = { kind: 'unknown', reason: 'each call sets its own delay' };

/** `new Queue(name, { defaultJobOptions: { backoff } })` retries nothing unless a job is added with `attempts` above 1. */
export function unusedQueueBackoff(program: Program, queue: OptionSite, { attempts }: RetrySchedule): RetrySchedule | undefined {
  if (isBypassedQueue(program, queue)) return { attempts: BYPASSED, delay: BYPASSED, jitter: BYPASSED };
  // The attempts are kept, since they show that the jobs of its handler are expected to repeat.
  if (isOnlyConsumed(program, queue)) return { attempts, delay: ONLY_CONSUMED, jitter: ONLY_CONSUMED };
  const jobsSetCount = queue.facts.attempts.leftToOthers === true && attempts.kind === 'finite' && attempts.count === undefined;
  const runsOnce = (jobsSetCount && countOptions(program, queue).length === 0) || allCallersSetOneAttempt(program, queue);
  if (!runsOnce || hasRetriedJob(program, queue)) return undefined;
  return { attempts: NO_RETRIED_JOB, delay: NO_RETRIED_JOB, jitter: NO_RETRIED_JOB };
}

/** `createQueue(name, { attempts: 1 })` is the only use of a factory whose default is higher. */
function allCallersSetOneAttempt(program: Program, { ref, facts, options }: OptionSite): boolean {
  const { leftToOthers, paths } = facts.attempts;
  if (leftToOthers !== true || ref.frame !== undefined || !paths.some((path) => lookUpOption(program, options, path).open)) return false;
  const counts = sitesPerCaller(program, ref).flatMap((site) => countOptions(program, site));
  return counts.length > 0 && counts.every((count) => count.is === 'constant' && count.value === 1);
}

/** Every job that is added for this handler sets `attempts: 1` over the default of its queue. */
export function allJobsRunOnce(program: Program, queue: OptionSite, handler: FunctionValue): boolean {
  if (queue.facts.attempts.leftToOthers !== true) return false;
  const runsOnce = (job: OptionSite): boolean => {
    const counts = countOptions(program, job);
    return counts.length > 0 && counts.every((count) => count.is === 'constant' && count.value === 1);
  };
  const jobs = optionSitesInScope(program, queue.ref.unit).filter(
    ({ callee, facts }) => retryFactsNamed(callee.library, facts.inherits) === queue.facts,
  );
  if (!jobs.some(runsOnce)) return false;
  const own = jobs.filter((job) => jobHandlers(program, job).some((fn) => factsOf(fn) === factsOf(handler)));
  return own.length > 0 && own.every(runsOnce);
}

function hasRetriedJob(program: Program, queue: OptionSite): boolean {
  return optionSitesInScope(program, queue.ref.unit)
    // A call that adds a job inherits the options of its queue.
    .filter(({ facts }) => facts.inherits !== undefined)
    .flatMap((job) => [job, ...sitesPerCaller(program, job.ref)])
    .filter((job) => mayBelongToQueue(job, queue))
    .some((job) => countOptions(program, job).some((count) => count.is !== 'constant' || Number(count.value) > 1));
}

function countOptions(program: Program, { facts, options }: OptionSite): readonly Abstract[] {
  return facts.attempts.paths.flatMap((path) => unsplitOptionValues(program, options, path));
}

/** Evaluates `queue.add(name, data, options)` with the arguments of each caller of the enclosing function. */
export function sitesPerCaller(program: Program, ref: CallRef): readonly OptionSite[] {
  const fn = functionOf(ref);
  return callersOf(program, fn).flatMap((caller) => optionSites(program, { ...ref, frame: program.frame(fn, caller) }));
}

/** A job whose queue is unresolved may belong to any queue of its library. */
function mayBelongToQueue({ callee, facts }: OptionSite, queue: OptionSite): boolean {
  const creation = callee.on?.creation;
  return retryFactsNamed(callee.library, facts.inherits) === queue.facts && (creation === undefined || creation.call === queue.ref.call);
}

/** Matches `const get = fetchRetry(fetch)` if every call overrides the delay, as in `get(url, { retryDelay })`. */
export function unusedWrapperDelay(program: Program, wrapper: OptionSite): Partial<RetrySchedule> | undefined {
  const { library } = wrapper.callee;
  const providesDefaults = Object.values(library.retries ?? {}).some(
    ({ inherits }) => retryFactsNamed(library, inherits) === wrapper.facts,
  );
  if (!wrapper.explicit || !providesDefaults) return undefined;
  const calls = optionSitesInScope(program, wrapper.ref.unit).filter(({ callee }) => callee.on?.creation?.call === wrapper.ref.call);
  const setsDelay = ({ facts, options }: OptionSite): boolean => unsplitOptionValues(program, options, facts.delay.computed).length > 0;
  return calls.length > 0 && calls.every(setsDelay) ? { delay: OVERRIDDEN, jitter: OVERRIDDEN } : undefined;
}
