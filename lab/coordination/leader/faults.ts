/** What can happen to leader A while B waits to take over. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Instance } from '../scenario.ts';
import type { Job } from './jobs.ts';

export interface Pair {
  readonly a: Instance;
  readonly b: Instance;
  readonly job: Job;
}

export interface Outcome {
  /** The worst that A did after B's first write. */
  readonly oldLeader: 'skipped' | 'fenced' | 'written';
  readonly measured: string;
}

interface Fault {
  readonly event: string;
  readonly inject: (pair: Pair) => Promise<Outcome>;
}

const POLL_MS = 250;
/** Twice the examples' TTL. */
const OBSERVED_MS = 30_000;
const REPLY_DELAY_MS = 12_000;
/** By then both requests of one renewal have reached the server, and the second reply is still delayed. */
const SILENT_AFTER_MS = 14_000;

const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;

export const FAULTS: readonly Fault[] = [
  {
    event: "A's link goes silent",
    inject: (pair) => {
      pair.a.link.silence();
      return observeTakeover(pair);
    },
  },
  {
    event: "A's replies come 12 s late, then its link goes silent",
    inject: (pair) => {
      pair.a.link.delayReplies(REPLY_DELAY_MS);
      setTimeout(pair.a.link.silence, SILENT_AFTER_MS);
      return observeTakeover(pair);
    },
  },
  {
    event: 'A is paused before its check',
    inject: (pair) => {
      pair.a.signal('SIGSTOP');
      return resumeAfterTakeover(pair, () => pair.a.call('runJob'));
    },
  },
  {
    event: 'A is paused between its check and its write',
    inject: (pair) => {
      // The check is synchronous, and the pool sends the query on a later tick.
      const stalled = pair.a.send({ kind: 'call-and-stall', name: 'runJob', args: [] });
      // If the trial fails before it awaits this call, its own error is the one to report.
      stalled.catch(() => undefined);
      return resumeAfterTakeover(pair, () => stalled);
    },
  },
];

/** Resolves at the instance's first write. The scenario's time limit bounds the wait. */
export async function untilLeading(instance: Instance): Promise<void> {
  while ((await instance.call('runJob')) !== 'written') await sleep(POLL_MS);
}

/** Throws unless A runs every job and B none. Returns the number of jobs. */
export async function observeHealthy({ a, b, job }: Pair): Promise<number> {
  const end = performance.now() + OBSERVED_MS;
  while (performance.now() < end) {
    if ((await a.call('runJob')) !== 'written') throw new Error('a healthy leader stopped leading');
    if ((await b.call('runJob')) !== 'skipped') throw new Error('a follower acted beside a healthy leader');
    await sleep(POLL_MS);
  }
  return job.runs();
}

/** B and A are called alternately, so the order of their writes is known without a clock. */
async function observeTakeover({ a, b, job }: Pair): Promise<Outcome> {
  const start = performance.now();
  const elapsed = (): number => performance.now() - start;
  let takeoverMs: number | undefined;
  let lastActionMs = 0;
  let oldLeader: Outcome['oldLeader'] = 'skipped';
  while (takeoverMs === undefined || elapsed() < OBSERVED_MS) {
    await sleep(POLL_MS);
    if ((await b.call('runJob')) === 'written') takeoverMs ??= elapsed();
    const effect = await effectOf(job, () => a.call('runJob'));
    if (effect === 'skipped') continue;
    lastActionMs = elapsed();
    if (takeoverMs !== undefined && oldLeader !== 'written') oldLeader = effect;
  }
  return { oldLeader, measured: `B leads at ${seconds(takeoverMs)}, A last acts at ${seconds(lastActionMs)} of ${seconds(elapsed())}` };
}

async function resumeAfterTakeover({ a, b, job }: Pair, runJob: () => Promise<unknown>): Promise<Outcome> {
  const start = performance.now();
  await untilLeading(b);
  const measured = `B leads at ${seconds(performance.now() - start)}`;
  const oldLeader = await effectOf(job, () => {
    // The job is already due when A wakes.
    const result = runJob();
    a.signal('SIGCONT');
    return result;
  });
  return { oldLeader, measured };
}

/** Whether a write was accepted is read from PostgreSQL. */
async function effectOf(job: Job, runJob: () => Promise<unknown>): Promise<Outcome['oldLeader']> {
  const before = await job.runs();
  const result = await runJob();
  if ((await job.runs()) > before) return 'written';
  return result === 'skipped' ? 'skipped' : 'fenced';
}
