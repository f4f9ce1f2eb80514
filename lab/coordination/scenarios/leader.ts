/** A leader loses its lease in four ways. Each has an election of its own, and they run side by side. */
import { FAULTS, observeHealthy, untilLeading, type Pair } from '../leader/faults.ts';
import { createJob } from '../leader/jobs.ts';
import type { Context, Scenario } from '../scenario.ts';
import type { ServerName } from '../servers.ts';

const OLD_LEADER = { skipped: 'A has stopped', fenced: "the fence rejects A's write", written: 'A still writes' } as const;

/** The scenario for one server. `file` runs in place of the variant's file. */
export function leaderOn(server: ServerName, file?: string): Scenario {
  return {
    server,
    alsoNeeds: ['postgres'],
    rule: 'require-lease-renewal',
    observed: { label: 'Trials with two writers' },
    correct: '0',
    run: (context) => runTrials(context, file),
  };
}

async function runTrials(context: Context, file: string | undefined): Promise<void> {
  // All processes load before the first election, so that loading does not starve a leader.
  const [healthy, trials] = await Promise.all([
    startPair(context, file),
    Promise.all(FAULTS.map(async (fault) => ({ ...fault, pair: await startPair(context, file) }))),
  ]);
  const [jobs, outcomes] = await Promise.all([
    elect(healthy).then(observeHealthy),
    Promise.all(trials.map(async ({ event, inject, pair }) => ({ event, ...(await inject(await elect(pair))) }))),
  ]);
  context.note(`No fault: A ran all ${jobs} jobs`);
  let damaged = 0;
  context.record('With no fault, A runs every job for 30 s and B none', damaged);
  for (const { event, oldLeader, measured } of outcomes) {
    if (oldLeader === 'written') damaged += 1;
    context.note(`${event}: ${measured}`);
    context.record(`${event}. B takes over, and ${OLD_LEADER[oldLeader]}`, damaged);
  }
}

async function startPair({ start }: Context, file: string | undefined): Promise<Pair> {
  const job = await createJob();
  const options = { environment: job.environment, ...(file !== undefined && { file }) };
  return { job, a: await start(options), b: await start(options) };
}

async function elect(pair: Pair): Promise<Pair> {
  const campaign = { kind: 'begin', name: 'campaign', args: [] } as const;
  await pair.a.send(campaign);
  await untilLeading(pair.a);
  await pair.b.send(campaign);
  return pair;
}
