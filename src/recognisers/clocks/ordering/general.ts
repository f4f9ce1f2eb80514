/** Adds the general hazards of order to a file's sites. A more specific recogniser knows the harm and the cure better, and goes first. */
import type { FileUnit } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import { defineLocalQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { readingsIn } from '../../../models/clock/index.ts';
import { owningFunctionAt } from '../code/scopes.ts';
import { clockCountersIn } from './counters.ts';
import { stampOrdersIn, storeSortedStampsIn } from './stamp-orders.ts';

export function withGeneralOrders(program: Program, unit: FileUnit, specific: readonly ClockDecision[]): readonly ClockDecision[] {
  let sites = specific;
  for (const site of [...clockCountersIn(program, unit), ...stampOrdersIn(program, unit), ...storeSortedStampsIn(program, unit)]) {
    if (site.decides === 'none' || sites.some((other) => other.decides !== 'none' && isSameFault(program, unit, site, other))) continue;
    sites = [...sites.filter((other) => !overlaps(site, other)), site];
  }
  return sites;
}

type Located = Pick<ClockDecision, 'location'>;

export function overlaps({ location: a }: Located, { location: b }: Located): boolean {
  return a.path === b.path && a.start.offset < b.end.offset && b.start.offset < a.end.offset;
}

/** Many sites share one list of readings. */
const isOnReading = defineLocalQuery((readings: readonly Located[]) =>
  defineLocalQuery((other: Located): boolean => readings.some((reading) => overlaps(reading, other))),
);

const scopeOf = defineLocalQuery(({ location: { start, end } }: Located, unit: FileUnit) =>
  owningFunctionAt(unit, [start.offset, end.offset]),
);

function isSameFault(program: Program, unit: FileUnit, site: ClockDecision, other: ClockDecision): boolean {
  if (overlaps(site, other) || isOnReading(site.readings)(other)) return true;
  if (site.decides === 'version') {
    const isCalledThere = readingsIn(program, unit).some(
      ({ call, wraps }) => call.span[0] === other.location.start.offset && wraps?.reading.call.span[0] === site.location.start.offset,
    );
    return isCalledThere || other.readings.some((reading) => overlaps(reading, site));
  }
  return site.subject === other.subject && scopeOf(site, unit) === scopeOf(other, unit);
}
