/** Takes from the edges of a worker the calls that it only imports. */
import type { Location } from '../link/index.ts';
import type { SystemInput } from './build-system.ts';
import { lineOf } from './line.ts';
import type { ChainModel, DependencyModel, ServiceModel, SystemModel } from './model.ts';
import { runsIn, type Runs } from './runs.ts';
import { unservedEntries } from './served-entries.ts';

interface Known {
  readonly services: readonly ServiceModel[];
  readonly servicesAt: SystemModel['servicesAt'];
  readonly chains: readonly ChainModel[];
}

/** A call that no other service may run stays, so that it keeps its row. So does an edge of a chain on which a verdict can rest. */
export function withoutUnreachedCalls(
  edges: readonly DependencyModel[],
  { services, servicesAt, chains }: Known,
  input: SystemInput,
): readonly DependencyModel[] {
  const tests = new Map(services.filter((one) => isTracedWorker(one, input)).map((one) => [one.name, runTestOf(one, input)]));
  const mayRun = (name: string, at: Location): boolean => tests.get(name)?.(at) ?? true;
  const judged = new Set(chains.flatMap(({ hops, inferred }) => (inferred || hops.length < 2 ? [] : hops.map(({ edge }) => edge))));
  return edges.flatMap((edge) => {
    const { name } = edge.service;
    if (!tests.has(name) || judged.has(edge)) return edge;
    const isRunByOther = (at: Location): boolean =>
      servicesAt({ path: at.path, ...at.start }).some((one) => one !== name && mayRun(one, at));
    return narrowed(edge, (at) => !isRunByOther(at) || mayRun(name, at)) ?? [];
  });
}

/** Its start and all of its handlers are known, and so is the code that they load. */
function isTracedWorker({ kind, tracing, workers, consumers, files }: ServiceModel, { topology }: SystemInput): boolean {
  const hasHandlers = [...workers, ...consumers].every(({ entry }) => entry !== undefined);
  const isRead = (path: string): boolean =>
    !topology.abandoned.has(path) && topology.unknownImportsIn(path).every((one) => one.kind !== 'missing');
  return kind === 'worker' && tracing === 'entry' && hasHandlers && [...files].every(isRead);
}

function runTestOf({ files, entries, workers }: ServiceModel, { topology }: SystemInput): Runs {
  const started = [...entries, ...workers.flatMap(({ entry }) => entry ?? [])];
  return runsIn({ files, entries: started, unserved: unservedEntries([...files], topology), owns: () => false, needsUse: true }, topology);
}

function narrowed(edge: DependencyModel, isKept: Runs): DependencyModel | undefined {
  const { service, consumers } = edge;
  const calls = edge.calls.filter((call) => service.entries.some(({ reaches }) => reaches.has(call)) || isKept(call.origin));
  const publishes = edge.publishes.filter(({ site }) => isKept(site.location));
  if (calls.length === edge.calls.length && publishes.length === edge.publishes.length) return edge;
  const isUsed = (one: Pick<DependencyModel, 'calls' | 'publishes'>): boolean =>
    one.calls.some(({ role }) => role === 'call') || one.publishes.length + consumers.length > 0;
  const isLeft = isUsed(edge) ? isUsed({ calls, publishes }) : calls.length > 0;
  const first = calls[0]?.origin ?? publishes[0]?.site.location;
  return isLeft ? { ...edge, calls, publishes, at: first ? lineOf(first) : (consumers[0]?.at ?? edge.at) } : undefined;
}
