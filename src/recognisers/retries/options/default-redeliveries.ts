/** Which calls have no retry options, and so accept a server's default of retrying forever? */
import { operationsIn } from '../../../link/callgraph/index.ts';
import type { CallEvent, FileUnit } from '../../../link/ir/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { isActivityProxy } from '../effects/activity-proxies.ts';
import { reportedRetryOption } from './report-location.ts';
import { optionSites, retryConfigOf } from './site.ts';
import { attemptsWithPredicate } from './stop-conditions.ts';

/**
 * Matches Temporal's `proxyActivities({ startToCloseTimeout: '1m' })`, which retries a failing activity without limit.
 * A call that has retry options is left out, because it is an ordinary retry site.
 */
export function defaultRedeliveries(program: Program, unit: FileUnit): readonly CallEvent[] {
  return operationsIn(program, unit, 'client')
    .filter(({ callee }) => isActivityProxy(callee))
    .flatMap(({ call }) => optionSites(program, { unit, call }))
    .filter(
      (site) => reportedRetryOption(program, site) === undefined && attemptsWithPredicate(retryConfigOf(program, site)).kind !== 'finite',
    )
    .map(({ ref }) => ref.call);
}
