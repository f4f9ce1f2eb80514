/** Background work that is no entry point: timers, pollers whose start was not seen, and webhook handlers apart from their route. */
import type { FileUnit } from '../../ir/unit.ts';
import type { Entry } from '../../summaries/entries/entries.ts';
import type { Program } from '../../values/program.ts';
import { pollersIn, repeatersIn, startOf } from '../background/index.ts';
import { unroutedHandlersIn, verifyingFunctions } from '../webhooks/index.ts';
import { combined } from './entry-delivery.ts';
import type { EntryReach } from './facts.ts';

export function otherWorkersIn(
  program: Program,
  unit: FileUnit,
  reachOf: (unit: FileUnit, entry: Entry) => EntryReach,
): readonly EntryReach[] {
  const timers = repeatersIn(program, unit).flatMap((repeater): readonly EntryReach[] => {
    const { kind, span, handlers, loop } = repeater;
    const poller = pollersIn(program, unit).find((one) => one.repeater === repeater);
    if (kind === 'schedule' || (poller ? poller.isStarted : kind !== 'interval' || startOf(program, repeater) === 'handler')) return [];
    const what = poller ? `poll ${poller.polls[0]?.name ?? ''}`.trim() : 'setInterval';
    const entry = reachOf(unit, { by: 'cron', what, paths: [], span, handlers, loop, ...(poller && { poller: kind }) });
    // A timer that only reads refreshes a cache, or waits for a result.
    return poller || [...entry.reaches].some(({ effect }) => effect !== 'read') ? [entry] : [];
  });
  const webhooks = [...verifyingFunctions(program, unit), ...unroutedHandlersIn(program, unit)].map(
    ({ span, handlers, delivery }): EntryReach => ({
      ...reachOf(unit, { by: 'request', what: `${delivery.title} webhook`, paths: [], span, handlers }),
      delivery: combined([delivery]),
      webhook: 'verified',
    }),
  );
  return [...timers, ...webhooks];
}
