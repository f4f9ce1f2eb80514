/** Collects the retries of a file whose state is kept in a row or a job. */
import type { FileUnit } from '../../link/ir/index.ts';
import type { RetryConstruct } from '../../link/program-facts.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { statementsIn } from '../tables/index.ts';
import { failureHandlersIn } from './failure-handlers.ts';
import { jobRetry } from './job-retries.ts';
import { repeatersIn } from './repeaters.ts';
import { describeStoredRetry } from './retry-policy.ts';
import { rowRetries, unfinishedRowRetry } from './row-retries.ts';

export const storedRetriesIn = defineQuery((program: Program, unit: FileUnit): readonly RetryConstruct[] => {
  const handled = failureHandlersIn(program, unit).flatMap((handler) => {
    const jobs = handler.effects.flatMap((reached) => jobRetry(program, handler, reached) ?? []);
    return jobs.length > 0 ? jobs.slice(-1) : rowRetries(program, handler);
  });
  const statements = repeatersIn(program, unit).length > 0 ? statementsIn(program, unit) : [];
  const unfinished = statements.flatMap((statement) => unfinishedRowRetry(program, statement) ?? []);
  // Several handlers may return rows to one poll.
  const distinct = new Map(
    [...handled, ...unfinished].reverse().map((policy) => [JSON.stringify(policy.stored.polledAt ?? policy.site.call.id), policy]),
  );
  return [...distinct.values()].reverse().map((policy) => describeStoredRetry(program, policy));
});
