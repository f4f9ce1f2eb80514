import type { DiskHost } from '../discover/index.ts';
import { readCloudFormation } from './aws/cloudformation.ts';
import { readConstructs } from './aws/constructs/read-constructs.ts';
import { readServerless } from './aws/serverless.ts';
import type { DeployedService, Deployment, DeploymentOptions } from './deployment.ts';
import { readCompose } from './docker/compose.ts';
import { readSkaffold } from './docker/skaffold.ts';
import { readWorkloadScripts } from './docker/start-scripts.ts';
import { Inventory } from './inventory.ts';
import { readKubernetes } from './kubernetes/read-kubernetes.ts';
import { readRendered, type Rendered } from './rendered/read-rendered.ts';
import { Repository } from './repository.ts';
import { findServices } from './services/find-services.ts';
import { reportNestedOverrides } from './services/overrides.ts';
import { readTerraform } from './terraform/read-terraform.ts';
import { reportUnsupported } from './unsupported.ts';

/** Reads the services of a repository and how they are deployed. A file that cannot be read becomes a blind spot. */
export function readDeployment(host: DiskHost, options: DeploymentOptions = {}, rendered?: Rendered): Deployment {
  const repository = new Repository(host, options);
  const inventory = new Inventory();
  readCompose(repository, inventory, options.composeFiles);
  readSkaffold(repository, inventory);
  readKubernetes(repository, inventory, options.valuesFiles);
  if (rendered) readRendered(repository, inventory, rendered);
  readWorkloadScripts(repository, inventory);
  readTerraform(repository, inventory);
  const serverlessFiles = readServerless(repository, inventory, options.stage);
  readCloudFormation(repository, inventory, serverlessFiles);
  readConstructs(repository, inventory, options);
  inventory.keepQueueReferences();
  reportUnsupported(repository, rendered !== undefined);
  reportNestedOverrides(repository);

  const { services: overrides = [], code } = options;
  const { services, stores, otherWorkloads, functionRoutes } = findServices(repository, inventory, overrides, code);
  const { blindSpots } = repository;
  const routes = inventory.routes.map((route) => ({ ...route, service: serviceAt(services, route.backend) }));
  return {
    services,
    ...(options.findsFormerNames && { formerServices: findServices(repository, inventory, overrides, code, false).services }),
    stores,
    otherWorkloads,
    routes: [...routes, ...functionRoutes],
    mesh: {
      routes: inventory.meshRoutes.map((route) => ({ ...route, service: serviceAt(services, route.host) })),
      destinations: inventory.meshDestinations.map((rule) => ({ ...rule, service: serviceAt(services, rule.host) })),
      authentication: inventory.meshAuthentication,
    },
    queues: inventory.queues,
    subscriptions: inventory.subscriptions,
    blindSpots,
  };
}

/** The one service that a host name reaches. A workload without a namespace can be installed in any. */
function serviceAt(services: readonly DeployedService[], written: string): string | undefined {
  const host = written.toLowerCase();
  const short = /^([^.]+)\.[^.]+\.svc(?:\.cluster\.local)?$/.exec(host)?.[1] ?? host;
  const found = services.filter(({ workloads }) =>
    workloads.some(({ hosts, namespace }) => hosts.includes(namespace === undefined ? short : host) || hosts.includes(host)),
  );
  return found.length === 1 ? found[0]?.name : undefined;
}
