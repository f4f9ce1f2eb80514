import type { RepeatedEffect, RetryConstruct } from '../../../src/link/program-facts.ts';

/** A retry of errors that show a rollback, such as a deadlock, never follows a lost reply to COMMIT. */
export function repeatedBy({ runs, retries, purpose, picked }: RetryConstruct): readonly RepeatedEffect[] {
  const followsRollback =
    picked === true || retries === 'nothing-done' || (retries !== 'listed' && (purpose === 'local-conflict' || purpose === 'credentials'));
  return followsRollback ? runs.filter(({ unsafeAt }) => unsafeAt !== 'commit') : runs;
}
