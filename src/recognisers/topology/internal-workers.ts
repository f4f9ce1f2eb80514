/** Background work that is no entry point: timers, pollers whose start was not seen, workflows, and webhook handlers apart from their route. */
import { record, resultOf } from '../../base/recording.ts';
import { callsWithin, type FileUnit } from '../../link/ir/index.ts';
import type { Program } from '../../link/values/index.ts';
import { exportedEntries } from '../../models/entries/index.ts';
import { pollersIn, repeatersIn, startOf } from '../background/index.ts';
import { workflowTasksIn } from '../messaging/index.ts';
import { receiversIn } from '../../models/entries/senders/index.ts';
import { combined } from './entry-delivery.ts';
import type { EntryReach } from './facts.ts';
import { hasUnfollowedWork } from './unfollowed-work.ts';
import type { ReachOf } from './worker-entry.ts';

export function internalWorkersIn(program: Program, unit: FileUnit, reachOf: ReachOf): readonly EntryReach[] {
  const timers = repeatersIn(program, unit).flatMap((repeater): readonly EntryReach[] => {
    const { kind, span, handlers, loop } = repeater;
    const poller = pollersIn(program, unit).find((one) => one.repeater === repeater);
    if (kind === 'schedule' || (poller ? poller.isStarted : kind === 'loop' || startOf(program, repeater) === 'handler')) return [];
    const what = poller ? `poll ${poller.polls[0]?.name ?? ''}`.trim() : kind === 'timer' ? 'setTimeout' : 'setInterval';
    const entry = reachOf(unit, { by: 'cron', what, paths: [], span, handlers, loop, ...(poller && { poller: kind }) });
    // A timer that only reads refreshes a cache, or waits for a result. One that sets itself again may also be a reconnection.
    const works = [...entry.reaches].some(({ effect }) => (kind === 'timer' ? effect === 'write' : effect !== 'read'));
    if (poller || works) return [entry];
    return kind !== 'timer' && hasUnfollowedWork(program, handlers) ? [{ ...entry, isUnfollowed: true }] : [];
  });
  const unrouted = receiversIn(program, unit, ['signature']).filter((one) => one.unrouted !== undefined);
  const webhooks = unrouted.map(({ span, handlers, delivery }): EntryReach => ({
    ...reachOf(unit, { by: 'request', what: `${delivery.title} webhook`, paths: [], span, handlers }),
    delivery: combined([delivery]),
    webhook: 'verified',
  }));
  return [...timers, ...workflowsIn(program, unit, reachOf), ...webhooks];
}

/** Exported functions that call the activities of a proxy in their file. Their work is that of those activities. */
function workflowsIn(program: Program, unit: FileUnit, reachOf: ReachOf): readonly EntryReach[] {
  const tasks = workflowTasksIn(program, unit).filter(({ activity }) => activity !== undefined);
  const engine = tasks[0]?.site.broker;
  if (engine === undefined) return [];
  return unit.facts.exports
    .flatMap((one) => (one.kind === 'value' ? exportedEntries(program, unit, one.name, 'job') : []))
    .flatMap((workflow): readonly EntryReach[] => {
      const called = new Set(workflow.handlers.flatMap((fn) => callsWithin(unit, fn.function)).map((call) => unit.callName(call)));
      const handlers = tasks.flatMap(({ handler, activity }) =>
        handler && activity !== undefined && called.has(activity) ? [handler] : [],
      );
      if (handlers.length === 0) return [];
      const entry = reachOf(unit, { ...workflow, handlers });
      const work = record(() => {
        const found = resultOf(entry.work);
        // Other workflows may call the same activities with other options.
        return found && { ...found, engine, policies: found.policies.filter(({ location }) => location?.path === unit.path) };
      });
      return [{ ...entry, name: workflow.what, handlerName: undefined, work }];
    });
}
