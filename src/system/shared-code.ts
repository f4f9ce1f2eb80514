/** Attributes the code of a file that several services import to those that may run it. */
import { record, resultOf } from '../base/recording.ts';
import type { Location } from '../link/index.ts';
import type { PeerCall } from '../recognisers/index.ts';
import type { SystemInput } from './build-system.ts';
import { isSameSpan } from './line.ts';
import type { Attribution, ServiceModel, SharedFunction, SystemModel } from './model.ts';
import { isOwnFile } from './runs.ts';
import { unservedEntries } from './served-entries.ts';

type ServicesAt = SystemModel['servicesAt'];

export function attributeCode(services: readonly ServiceModel[], { topology, packageOf }: SystemInput): Attribution {
  const tests = services.map(({ name, kind, directory, files, entries }) => {
    const owns = (path: string): boolean => isOwnFile(path, directory, { packageOf });
    return { name, kind, files, mayRun: topology.mayRunIn({ files, entries, unserved: unservedEntries([...files], topology), owns }) };
  });
  const sharedFiles = record((path: string) => {
    const sharers = deployedImporters(tests, path);
    return topology.functionsIn(path).map(({ start, end }, id): SharedFunction => {
      const runners = record(() => sharers.filter(({ mayRun }) => mayRun(path, id)).map(({ name }) => name));
      return { range: [start.line, start.column, end.line, end.column], runners };
    });
  });
  return { importers: services.map(({ name, kind, files }) => ({ name, kind, files })), sharedFiles };
}

export function servicesIn({ importers, sharedFiles }: Attribution): ServicesAt {
  return ({ path, line, column }) => {
    const deployed = deployedImporters(importers, path);
    if (deployed.length < 2) return importers.filter(({ files }) => files.has(path)).map(({ name }) => name);
    const functions = resultOf(sharedFiles, path);
    const isAround = ({ range: [startLine, startColumn, endLine, endColumn] }: SharedFunction): boolean =>
      (startLine - line || startColumn - column) <= 0 && (endLine - line || endColumn - column) > 0;
    const innermost = functions.findLast(isAround) ?? functions[0];
    return innermost === undefined ? deployed.map(({ name }) => name) : resultOf(innermost.runners);
  };
}

/** Records the runners of every shared function, since a reviewer may cite any line. */
export function attributeAllCode({ importers, sharedFiles }: Attribution): void {
  for (const path of new Set(importers.flatMap(({ files }) => [...files]))) {
    if (deployedImporters(importers, path).length > 1) for (const { runners } of resultOf(sharedFiles, path)) resultOf(runners);
  }
}

function deployedImporters<Service extends Attribution['importers'][number]>(services: readonly Service[], path: string): Service[] {
  return services.filter(({ kind, files }) => kind !== 'unassigned' && files.has(path));
}

/** Code that no importer is seen to call stays with all of them, so that none passes a review for that reason. */
export function isRunOnlyByOthers({ name }: ServiceModel, { path, start }: Location, servicesAt: ServicesAt): boolean {
  const runners = servicesAt({ path, ...start });
  return runners.length > 0 && !runners.includes(name);
}

/** The service without the calls and publishes that only others run, and without the clients that only those calls use. */
export function withoutOthersCalls(service: ServiceModel, servicesAt: ServicesAt): ServiceModel {
  const foreign = new Set(service.calls.filter(({ role, origin }) => role === 'call' && isRunOnlyByOthers(service, origin, servicesAt)));
  if (foreign.size === 0) return service;
  const kept = service.calls.filter((call) => !foreign.has(call));
  const isUnusedClient = ({ role, location, library }: PeerCall): boolean =>
    role === 'client' &&
    [...foreign].some(({ client }) => client !== undefined && isSameSpan(client, location)) &&
    !kept.some((call) => call.role === 'call' && call.library.id === library.id && isSameSpan(call.client ?? location, location)) &&
    !service.consumers.some((consumer) => consumer.library?.id === library.id);
  return {
    ...service,
    calls: kept.filter((call) => !isUnusedClient(call)),
    publishes: service.publishes.filter(({ site }) => !isRunOnlyByOthers(service, site.location, servicesAt)),
  };
}
