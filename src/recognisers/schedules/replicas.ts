/** Finds the replicated service that runs a file. */
import type { Replicas, ServiceScale } from '../../link/program-facts.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { Program } from '../../link/values/index.ts';
import { filesUsedBy } from '../topology/index.ts';

const servicesOf = defineQuery((_program: Program, read: () => readonly ServiceScale[]): readonly ServiceScale[] => read());
const filesOf = defineQuery((program: Program, { entries }: ServiceScale): ReadonlySet<string> => filesUsedBy(program, entries));

/** A service runs what its entry files import. Without known entries it runs its directory, unless another service may. */
export function replicasRunning(program: Program, paths: readonly string[]): Replicas | undefined {
  const services = program.services === undefined ? [] : servicesOf(program, program.services);
  const runs = (service: ServiceScale, path: string): boolean => {
    if (service.entries.length > 0) return filesOf(program, service).has(path);
    const around = services.filter(({ directory }) => directory === '' || path.startsWith(`${directory}/`));
    return around.length === 1 && around[0] === service;
  };
  return services.find((service) => service.replicas !== undefined && paths.some((path) => runs(service, path)))?.replicas;
}
