/** A lease whose time the holder's clock writes, while another clock decides when it has expired. */
import { EXPIRY_COLUMN } from '../../link/heuristics/index.ts';
import type { FileUnit } from '../../link/ir/index.ts';
import type { HotspotSite } from '../../link/program-facts.ts';
import type { Program } from '../../link/values/index.ts';
import { readingHereOrInCallers } from '../../models/clock/index.ts';
import { normaliseColumnName } from '../../models/side-effects/index.ts';
import { clocksOf, sqlFieldsIn } from '../clocks/index.ts';
import { leaseAcquiredBy, rowStatementsIn } from '../locks/index.ts';
import { siteAt } from './site.ts';

/** `UPDATE leases SET expires_at = $1 WHERE expires_at < now()` with `new Date(Date.now() + ttl)`, and renewals in the same file. */
export function localLeaseEnds(program: Program, unit: FileUnit): readonly HotspotSite[] {
  const statements = rowStatementsIn(program, unit);
  const leases = statements
    .flatMap((statement) => leaseAcquiredBy(program, statement) ?? [])
    .filter(({ allowsTakeover }) => allowsTakeover);
  // A comparison with the local clock is already a finding about this lease.
  if (leases.length === 0 || clocksOf(program, unit).some(({ decides }) => decides === 'lease')) return [];
  return statements.flatMap(({ ref: { call }, table, written }): readonly HotspotSite[] => {
    const isLeaseTime = (name: string): boolean =>
      leases.some(
        ({ statement, column }) =>
          statement.table === table && (column === undefined ? EXPIRY_COLUMN.test(name) : column === normaliseColumnName(name)),
      );
    const bound = sqlFieldsIn(program, unit)
      .filter(({ span }) => span === call.span)
      .map(({ key, value }) => ({ name: key, value: { unit, id: value } }));
    const end = [...bound, ...written].find(
      ({ name, value }) =>
        value !== undefined && isLeaseTime(name) && readingHereOrInCallers(program, value.unit, value.id)?.clock === 'wall',
    );
    if (end === undefined) return [];
    return [
      { ...siteAt(unit, 'clock-order', end.name, call.span), variant: 'lease-end', cause: `${unit.path} ${table ?? ''} ${end.name}` },
    ];
  });
}
