import type { Deployment } from '../deployment/index.ts';
import type { FileSites, Topology } from '../link/index.ts';
import { connectionsOf } from './dependencies.ts';
import { chainsOf, failsWith, requestsOf } from './graph.ts';
import { joinServices } from './joins/index.ts';
import { topicsOf } from './messaging.ts';
import type { Decisions, SystemModel } from './model.ts';
import { DIRECT_CALLERS } from './peers.ts';
import { servicesOf, untracedServices } from './services.ts';
import { attributeCode, withoutOthersCalls } from './shared-code.ts';
import { unreachedFiles } from './unreached.ts';
import { productionStores } from './variants.ts';

/** What the model is built from. */
export interface SystemInput {
  /** The name for a repository that declares no service. */
  readonly name: string;
  /** Server code, sorted. */
  readonly files: readonly string[];
  readonly sitesOf: (path: string) => FileSites;
  /** The directory of the nearest package.json. */
  readonly packageOf: (path: string) => string | undefined;
  readonly topology: Topology;
  readonly deployment: Deployment;
  readonly decisions: Decisions;
}

/** Joins the code of a repository to its deployment. */
export function buildSystem(input: SystemInput): SystemModel {
  const { deployment } = input;
  const importers = servicesOf(input);
  const servicesAt = attributeCode(importers, input);
  const services = importers.map((service) => withoutOthersCalls(service, servicesAt));
  const stores = productionStores(deployment);
  const connections = services.flatMap((service) =>
    connectionsOf(service, { services, stores, topology: input.topology }, deployment.mesh),
  );
  const requests = requestsOf(connections, services);
  const dependencies = connections
    .filter(({ peer }) => peer !== DIRECT_CALLERS)
    .map((connection) => ({ ...connection, failsWith: failsWith(connection, requests) }));
  const { edges, unjoined } = joinServices(services, dependencies, input, servicesAt);
  return {
    services,
    servicesAt,
    dependencies,
    edges,
    topics: topicsOf(connections),
    chains: chainsOf(connections),
    requests: requests.filter(({ routes }) => routes.length > 0),
    stores,
    otherWorkersIn: (path) => input.topology.otherWorkersIn(path),
    contextOf: (location) => input.topology.contextOf(location),
    decisions: input.decisions,
    blindSpots: [...deployment.blindSpots, ...untracedServices(deployment.services), ...unjoined],
    unknownImports: input.files.flatMap((path) => input.topology.unknownImportsIn(path)),
    versionGaps: input.files.flatMap((path) => input.topology.versionGapsIn(path)),
    signs: new Map(input.files.map((path) => [path, input.topology.signsIn(path)])),
    unreached: unreachedFiles(services, input),
    abandoned: [...input.topology.abandoned],
  };
}
