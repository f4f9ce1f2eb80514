/**
 * Elections through a Kubernetes Lease. The server neither expires a Lease nor reports its loss, so all of that is the project's code.
 * The writes of one file count as one election.
 *
 *     lease.spec.holderIdentity = podName;
 *     await api.replaceNamespacedLease({ name, namespace, body: lease });
 */
import { callersOf, functionOf, unitsInScope } from '../../../link/callgraph/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import type { LeaderLease } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { describeCall } from '../model/site-fields.ts';
import { leaseWritesIn, namesElection, type LeaseWrite } from '../stores/kubernetes-writes.ts';
import { deadlineOf } from './deadline.ts';
import { kubernetesLossHandling, kubernetesRenewal, type KubernetesElection } from './kubernetes-upkeep.ts';
import { ONE, term } from './time-sums.ts';

export function kubernetesLeasesOf(program: Program, unit: FileUnit): readonly LeaderLease[] {
  const writes = leaseWritesIn(program, unit).filter(({ holder }) => holder !== 'cleared');
  const acquisition = acquisitionAmong(program, writes);
  if (acquisition === undefined || !isElection(program, acquisition)) return [];
  const updates = updatesOf(program, unit);
  const { duration } = acquisition;
  const ttlMs = duration.is === 'constant' ? Number(duration.value) * 1000 : undefined;
  const election = { program, acquisition, updates, ttlMs };
  const unversioned = writes.find((write) => lacksVersion(write, acquisition));
  return [
    {
      ...describeCall(unversioned ?? acquisition),
      noun: 'a Kubernetes Lease',
      withoutVersion: unversioned?.withoutVersion,
      renewal: kubernetesRenewal(election),
      loss: kubernetesLossHandling(election),
      deadline: localDeadline(election),
    },
  ];
}

/** An update with an unresolved body may only renew, so it counts only if no other file takes a Lease. */
function acquisitionAmong(program: Program, writes: readonly LeaseWrite[]): LeaseWrite | undefined {
  const takesLease = (write: LeaseWrite): boolean => write.holder === 'set' || (write.holder === 'unknown' && !isUpdate(write));
  const isTakenElsewhere = ({ unit }: LeaseWrite): boolean =>
    unitsInScope(program, unit).some((other) => leaseWritesIn(program, other).some(takesLease));
  return writes.find(takesLease) ?? writes.find((write) => write.holder === 'unknown' && !isTakenElsewhere(write));
}

function isUpdate({ withoutVersion }: LeaseWrite): boolean {
  return withoutVersion !== undefined;
}

function isElection(program: Program, acquisition: LeaseWrite): boolean {
  return namesElection(acquisition.unit) || callersOf(program, functionOf(acquisition)).some(({ unit }) => namesElection(unit));
}

/** The writes that may renew the Lease. Another file that creates a Lease looks after its own. */
function updatesOf(program: Program, unit: FileUnit): readonly LeaseWrite[] {
  return unitsInScope(program, unit)
    .flatMap((other) => (other === unit || leaseWritesIn(program, other).every(isUpdate) ? leaseWritesIn(program, other) : []))
    .filter((write) => isUpdate(write) && write.holder !== 'cleared');
}

/** A patch of the holder needs a version. So does a replacement, except the first write, which may create the Lease. */
function lacksVersion(write: LeaseWrite, acquisition: LeaseWrite): boolean {
  if (!isUpdate(write) || write.precondition !== 'no') return false;
  return write.withoutVersion === 'overwrites' ? write.holder === 'set' : write !== acquisition;
}

function localDeadline({ program, acquisition, updates, ttlMs }: KubernetesElection): LeaderLease['deadline'] {
  const renewals = [acquisition, ...updates.filter(({ setsRenewTime }) => setsRenewTime)];
  return deadlineOf({
    program,
    creation: acquisition,
    requestedTtl: ttlMs === undefined ? undefined : term(ONE, ttlMs),
    grantedUnit: () => undefined,
    // Clients write `leaseTransitions` themselves, so nothing proves that it grows.
    tokens: [],
    isRenewal: ({ call }) => renewals.some((write) => write.call === call),
    isUpkeep: ({ unit, call }) => unit.callName(call).includes('NamespacedLease'),
  });
}
