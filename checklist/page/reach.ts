/** Which calls speak for a peer, and how far they were traced to entry points. */
import { isProbe, type DependencyModel } from '../../src/system/index.ts';
import { count } from '../checks/evidence.ts';

type Call = DependencyModel['calls'][number];

export const ONLY_PROBE = 'not traced, apart from a health probe';

export const callsMade = ({ calls }: DependencyModel): readonly Call[] => calls.filter(({ role }) => role === 'call');

export const isUnreached = (call: Call, { service }: DependencyModel): boolean => !service.entries.some(({ reaches }) => reaches.has(call));

/** Over HTTP. The probe of a store uses the same client as its other calls. */
export function isOnlyProbed(edge: DependencyModel): boolean {
  return callsMade(edge).length > 0 && callsMade(edge).every((call) => call.category === 'http' && isProbe(call, edge.service.entries));
}

const isShared = (call: Call, edge: DependencyModel, all: readonly DependencyModel[]): boolean =>
  all.some(({ service, peer, calls }) => service === edge.service && peer.name !== edge.peer.name && calls.includes(call));

/** Leaves out health probes, and the routes of calls that several peers share, where the peer has other calls. */
export function ownTraffic(edge: DependencyModel, all: readonly DependencyModel[]): DependencyModel {
  const traffic = new Set(callsMade(edge).filter((call) => !isProbe(call, edge.service.entries)));
  if (traffic.size === 0) return edge;
  const own = [...traffic].filter((call) => !isShared(call, edge, all));
  const waiting = own.length < traffic.size ? [...edge.failsWith].filter(({ waitsFor }) => own.some((call) => waitsFor.has(call))) : [];
  const calls = edge.calls.filter((call) => call.role === 'client' || traffic.has(call));
  return { ...edge, calls, ...(waiting.length > 0 && { failsWith: new Set(waiting) }) };
}

/** Undefined where the number of `waiting` entry points says it all. */
export function awaitedByText(edges: readonly DependencyModel[], all: readonly DependencyModel[], waiting: number): string | undefined {
  if (edges.every(isOnlyProbed)) return ONLY_PROBE;
  const isLost = edges.some((edge) => callsMade(edge).some((call) => isUnreached(call, edge)));
  if (waiting === 0) return isLost || edges.some((edge) => callsMade(edge).length === 0) ? 'not traced' : undefined;
  const sharing = edges.filter((edge) => callsMade(edge).some((call) => isShared(call, edge, all)));
  const isOwn = (edge: DependencyModel): boolean =>
    [...edge.failsWith].some(({ waitsFor }) => callsMade(edge).some((call) => waitsFor.has(call) && !isShared(call, edge, all)));
  const proved = new Set(
    edges.flatMap(({ failsWith, unprovedWaiters }) => [...failsWith].filter((entry) => unprovedWaiters?.has(entry) !== true)),
  );
  const hasUnproved = edges.some(({ failsWith }) => [...failsWith].some((entry) => !proved.has(entry)));
  if (hasUnproved || !sharing.every(isOwn)) return `up to ${count(waiting, 'entry point')}`;
  return isLost || sharing.length > 0 ? `at least ${count(waiting, 'entry point')}` : undefined;
}
