/** The locks of a file that expire while their holder works, and how long that work takes. Advice on timeouts needs no more of a lock. */
import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import { defineQuery, withLimitsAttributedTo } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { twoStepLeases } from './check-then-set.ts';
import { lockSite, termsOf, type LockCandidate } from './lock-site.ts';
import { describeCall, type Lease } from './model/site-fields.ts';
import { isLongMarker } from './purpose.ts';
import { durationOfSection } from './section/critical-section.ts';
import { candidatesIn, retriesEarlierCall } from './sites.ts';

export const leasesIn = defineQuery((program: Program, unit: FileUnit): readonly Lease[] => {
  const holders = new Map<CallEvent, LockCandidate>();
  for (const candidate of candidatesIn(program, unit)) {
    if (!candidate.isLeftToCallers && !retriesEarlierCall(candidate.ref, [...holders.keys()]))
      holders.getOrInsert(candidate.reportedAt, candidate);
  }
  const leases = [...holders].flatMap(([call, holder]) => withLimitsAttributedTo(unit, call.span, () => leaseOf(program, holder)) ?? []);
  return [...leases, ...twoStepLeases(program, unit)];
});

function leaseOf(program: Program, candidate: LockCandidate): Lease | undefined {
  const { ref, acquisition, wrapper, reportedAt } = candidate;
  const { ttl, purpose, renews, renewalFault } = termsOf(program, candidate);
  const expires = ttl.kind === 'finite' && (!renews || renewalFault !== undefined);
  if (!expires || wrapper?.section !== undefined) return undefined;
  // Only its writes tell whether a key that stays for hours is a lock or marks something as done.
  const mayBeMarker = purpose === undefined && isLongMarker(program, ref, acquisition.primitive, ttl);
  if (((mayBeMarker ? lockSite(program, candidate).purpose : purpose) ?? 'mutual-exclusion') !== 'mutual-exclusion') return undefined;
  const { location } = describeCall({ unit: ref.unit, call: reportedAt });
  return { location, ttl, lasts: durationOfSection(program, ref, acquisition) };
}
