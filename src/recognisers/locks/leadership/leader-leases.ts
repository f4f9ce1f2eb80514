/**
 * Which leases, sessions and ephemeral nodes of a coordination service make their holder the leader?
 *
 *     const lease = etcd.lease(10);
 *     await lease.put('scheduler/leader').value(id);
 */
import { catalog, type LeaseFacts } from '../../../catalog/index.ts';
import { LEADER_CHECK_VERB, LEADER_FLAG, mentionsLeader } from '../../../link/heuristics/index.ts';
import {
  callsNamed,
  callsWithin,
  chainOf,
  enclosing,
  enclosingClassName,
  functionsWithin,
  isInFinally,
  rootOf,
} from '../../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, ValueId } from '../../../link/ir/index.ts';
import type { LeaderLease } from '../../../link/program-facts.ts';
import { fieldsOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { argumentsAt, keyText, type KeyText } from '../../../models/side-effects/index.ts';
import { hasLiteralText } from '../model/keys.ts';
import { hasLeaseMode } from '../model/lease-modes.ts';
import { describeCall } from '../model/site-fields.ts';
import { enclosingFunctionName } from '../model/syntax.ts';
import { deadlineOf } from './deadline.ts';
import { setsLeaderFlag } from './election.ts';
import { assignedName, callsAmong, reachableNodes } from './leader-code.ts';
import { timingOf } from './lease-timing.ts';
import { lossHandlingOf, renewalOf } from './lease-upkeep.ts';
import { leaseOperation, type ServiceLease } from './service-lease.ts';

const leases = [...new Set(catalog.flatMap((library) => library.leases ?? []))];

export function leaderLeasesOf(program: Program, unit: FileUnit): readonly LeaderLease[] {
  return leases.flatMap((facts) =>
    leasesIn(program, unit, facts).flatMap((lease) => {
      const isElectionApi = facts.elects === true;
      if (!isElectionApi && !isForLeadership(program, lease)) return [];
      const upkeep = { renewal: renewalOf(program, lease), loss: lossHandlingOf(program, lease) };
      return [{ ...describeCall(lease.ref), noun: facts.noun, ...upkeep, deadline: deadlineOf(timingOf(program, lease)) }];
    }),
  );
}

function leasesIn(program: Program, unit: FileUnit, facts: LeaseFacts): readonly ServiceLease[] {
  const direct = callsNamed(unit, [facts.member]).flatMap((call): ServiceLease[] => {
    const ref = { unit, call };
    const client = leaseOperation(program, ref, facts)?.on;
    if (client?.kind !== facts.kind || !hasLeaseMode(program, ref, facts)) return [];
    return [{ ref, facts, emitter: facts.emitter === 'result' ? call : client.creation?.call }];
  });
  // `createNode(path, CreateMode.EPHEMERAL)` creates one through a wrapper, whose client is not known.
  const wrapped = callsWithMode(unit, facts, Object.keys(facts.modes ?? {})).filter((call) => direct.every(({ ref }) => ref.call !== call));
  return [...direct, ...wrapped.map((call) => ({ ref: { unit, call }, facts, emitter: undefined }))];
}

/** The calls that pass one of these constants of the library. */
function callsWithMode(unit: FileUnit, lease: LeaseFacts, modes: readonly string[]): readonly CallEvent[] {
  const isMode = (id: ValueId): boolean => {
    const value = unit.value(id);
    if (value?.kind !== 'member' || !modes.includes(String(value.property))) return false;
    const root = unit.value(rootOf(unit.facts, id));
    const packages = catalog.flatMap((library) => (library.leases?.includes(lease) === true ? library.packages : []));
    return (root?.kind === 'import' || root?.kind === 'module') && packages.some((name) => root.specifier.startsWith(name));
  };
  return modes.length === 0 ? [] : unit.facts.calls.filter((call) => call.arguments.some(({ value }) => isMode(value)));
}

/** ZooKeeper's recipe ranks sequential nodes, often in another function than the one that creates them. */
function isOnlyCandidateNode({ ref: { unit, call }, facts }: ServiceLease): boolean {
  const [only, ...others] = callsWithMode(unit, facts, facts.rankedModes ?? []);
  const decidesLeader = ({ id, name = '' }: FunctionFacts): boolean =>
    setsLeaderFlag(unit, id) || (LEADER_CHECK_VERB.test(name) && mentionsLeader(name));
  return only === call && others.length === 0 && unit.facts.functions.some(decidesLeader);
}

/** Service registration uses leases too. Only the name of the key, the function, the class or a flag shows an election. */
function isForLeadership(program: Program, lease: ServiceLease): boolean {
  const { ref, facts } = lease;
  const { unit, call: creation } = ref;
  const libraryCalls = callsWithin(unit, creation.function).filter((call) => leaseOperation(program, { unit, call }, facts) !== undefined);
  if (isLockAroundWork(program, lease, libraryCalls)) return false;
  // An ephemeral node is its own key. Other leases are attached to keys by later calls.
  const keys = (facts.modes === undefined ? libraryCalls : [creation]).flatMap((call) => keysWritten(program, { unit, call }, facts));
  // An election class may also register its members, so its name counts only if no key can be read.
  const classHint = keys.some(hasLiteralText) ? '' : enclosingClassName(unit, creation.function);
  const names = [...keys.map(({ words }) => words), enclosingFunctionName(ref), classHint];
  if (names.some(mentionsLeader) || functionsWithin(unit, creation.function).some((id) => setsLeaderFlag(unit, id))) return true;
  return locksLeaderKey(program, lease) || isOnlyCandidateNode(lease) || isElectedInHelper(program, lease, libraryCalls);
}

/** A lease that its function gives up again covers one piece of work, unless that function renews it in a loop. */
function isLockAroundWork(program: Program, { ref, facts }: ServiceLease, libraryCalls: readonly CallEvent[]): boolean {
  const { unit } = ref;
  const isUnlock = (call: CallEvent): boolean =>
    call.function === ref.call.function && leaseOperation(program, { unit, call }, facts)?.operation.is === 'unlock';
  const isRenewalLoop = (call: CallEvent): boolean =>
    unit.callName(call) === facts.renewal?.member && enclosing(unit, call).some(({ region }) => region.kind === 'loop');
  const isGivenUp = libraryCalls.some((call) => isInFinally(unit, call) || (facts.kind === 'lock' && isUnlock(call)));
  return isGivenUp && !libraryCalls.some(isRenewalLoop);
}

/** `etcd.lock('leader').ttl(10).acquire()`. */
function locksLeaderKey(program: Program, { ref, facts }: ServiceLease): boolean {
  const lock = facts.kind === 'lock' ? leaseOperation(program, ref, facts)?.on?.creation : undefined;
  if (lock === undefined) return false;
  const keys = chainOf(program, lock.unit, lock.call).flatMap((call) => argumentsAt({ ...lock, call }));
  return keys.some((key) => mentionsLeader(keyText(program, key).words));
}

/** The callback of an ephemeral node calls `checkLeader()`, or `createSession()` leaves the key to another function of its file. */
function isElectedInHelper(program: Program, { ref, facts }: ServiceLease, libraryCalls: readonly CallEvent[]): boolean {
  const { unit, call: creation } = ref;
  if (facts.modes !== undefined) {
    const nodes = reachableNodes(program, [{ unit, block: [creation] }]);
    // A member that registers and then creates a second node to campaign is elected through that one.
    if (callsAmong(nodes).some((other) => other.call !== creation && other.unit.callName(other.call) === facts.member)) return false;
    return nodes.some((at) => at.node.kind === 'write' && LEADER_FLAG.test(assignedName(at.unit, at.node)));
  }
  const isOperation = (call: CallEvent): boolean => leaseOperation(program, { unit, call }, facts) !== undefined;
  const keysOf = (call: CallEvent): readonly KeyText[] =>
    call !== creation && facts.attaches === unit.callName(call) && isOperation(call) ? keysWritten(program, { unit, call }, facts) : [];
  const isOnlyLease = callsNamed(unit, [facts.member]).filter(isOperation).length === 1;
  if (!isOnlyLease || libraryCalls.some((call) => keysOf(call).length > 0)) return false;
  return unit.facts.calls.some((call) =>
    keysOf(call).some(
      ({ words }) =>
        [words, enclosingFunctionName({ unit, call })].some(mentionsLeader) ||
        functionsWithin(unit, call.function).some((id) => setsLeaderFlag(unit, id)),
    ),
  );
}

/** The key in `put(key)`, `kv.set({ key })` or `session.create({ name })`. */
function keysWritten(program: Program, ref: CallRef, facts: LeaseFacts): readonly KeyText[] {
  const operation = leaseOperation(program, ref, facts)?.operation;
  const [first] = argumentsAt(ref);
  if (first === undefined || operation?.is === 'value' || (operation?.is === 'remote-call' && operation.effect === 'read')) return [];
  const fields = fieldsOf(program, first);
  const keys = fields.length === 0 ? [first] : fields.filter(({ key }) => key === 'key' || key === 'name').map((field) => field.ref);
  return keys.map((key) => keyText(program, key));
}
