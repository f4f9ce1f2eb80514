import { until } from '../../harness/until.ts';
import type { FailureContext, FailureOutcome } from './proof.ts';

/** Waits until a job runs again or its queue gives it up. */
export async function outcomeOfJob({ attempts }: FailureContext, isGivenUp: () => Promise<boolean>): Promise<FailureOutcome> {
  await until('the job is retried or given up', async () => attempts() > 1 || (await isGivenUp()));
  return attempts() > 1 ? 'redelivered' : 'failed';
}
