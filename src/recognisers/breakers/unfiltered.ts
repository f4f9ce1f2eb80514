/** Breakers around HTTP that may count a caller's mistake, such as a 404, as an outage. */
import { classAround, contains, locate, type FileUnit, type Span } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import type { Program } from '../../link/values/index.ts';
import { outgoingOfCall, outgoingOfFunction, type Outgoing } from '../../models/summaries/index.ts';
import { resolvesOnErrorStatus } from './actions.ts';
import { coversIn } from './covers.ts';

/** A comparison with one of these tells a 404 from an outage. */
const DIVIDING_STATUSES: readonly unknown[] = [404, 499, 500];

export function unfilteredBreakers(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const failsOn404 = (request: Outgoing): boolean =>
    request.callee.library.category === 'http' &&
    !resolvesOnErrorStatus(program, request) &&
    ![...request.hops, request.ref].some((hop) => dividesStatuses(hop.unit, hop.unit.function(hop.call.function)?.span));
  return coversIn(program, unit).flatMap(({ name, span, calls, runs, own, half, countsEveryError }): HotspotSite | [] => {
    const isFiltered =
      countsEveryError === undefined
        ? own &&
          dividesStatuses(own.unit, own.unit.class(classAround(own.unit, own.function))?.span ?? own.unit.function(own.function)?.span)
        : !countsEveryError;
    if (half === 'fired' || isFiltered === true) return [];
    const requests =
      runs.length > 0
        ? runs.flatMap((fn) => outgoingOfFunction(program, fn, 'any'))
        : calls.flatMap((call) => outgoingOfCall(program, { unit, call }, 'any'));
    const [location, cause] = [locate(unit, span), `breaker ${(own?.unit ?? unit).path}`];
    return requests.some(failsOn404)
      ? { kind: 'unseen-client', variant: 'breaker-filter', subject: name, location, extent: location, cause }
      : [];
  });
}

function dividesStatuses(unit: FileUnit, span: Span | undefined): boolean {
  return unit.facts.values.some((value) => {
    const right = value.kind === 'binary' && span && contains(span, value.span) ? unit.value(value.right) : undefined;
    return right?.kind === 'constant' && DIVIDING_STATUSES.includes(right.value);
  });
}
