/** Edges from one service to another that no resolved host shows. */
import type { BlindSpot } from '../../deployment/index.ts';
import type { SystemInput } from '../build-system.ts';
import { isSameSpan } from '../line.ts';
import type { DependencyModel, ServiceModel, SystemModel } from '../model.ts';
import { isRunOnlyByOthers } from '../shared-code.ts';
import { joinByAddress } from './by-address.ts';
import { joinByContract } from './by-contract.ts';
import { joinByTopic } from './by-topic.ts';
import { edgesOf } from './edges.ts';
import { originOf, withoutUnused, type Join, type JoinContext } from './join.ts';
import { declaredSubscriptions } from './subscriptions.ts';
import { unjoinedMessages } from './unjoined.ts';

/** The edges of the map: the dependencies, and the joins between services. */
export function joinServices(
  all: readonly ServiceModel[],
  dependencies: readonly DependencyModel[],
  input: SystemInput,
  servicesAt: SystemModel['servicesAt'],
): { readonly edges: readonly DependencyModel[]; readonly joins: readonly Join[]; readonly unjoined: readonly BlindSpot[] } {
  const { topology, packageOf } = input;
  const services = all.filter(({ kind }) => kind !== 'unassigned');
  if (services.length < 2) return { edges: dependencies, joins: [], unjoined: [] };
  const servers = services.filter(
    ({ kind, files }) => (kind !== 'worker' && kind !== 'job') || [...files].some((path) => topology.linksIn(path).ports.length > 0),
  );
  const subscriptions = declaredSubscriptions(services, input);
  const context: JoinContext = { services, servers, connections: dependencies, subscriptions, topology, packageOf };
  const { joins: byAddress, elsewhere } = joinByAddress(context);
  const byTopic = joinByTopic(context);
  const byContract = joinByContract(context).filter(
    ({ from, to, site }) => !byTopic.some((one) => one.from === from && one.to === to && isSameSpan(one.site.location, originOf(site))),
  );
  const isRun = ({ from, site }: Join): boolean => ![site.location, ...site.callers].some((at) => isRunOnlyByOthers(from, at, servicesAt));
  const joins = withoutUnused([...byAddress, ...byTopic, ...byContract], context).filter(
    (join) => isRun(join) && !isInProcess(join, context),
  );
  const edges = all.flatMap((service) =>
    edgesOf(
      dependencies.filter((one) => one.service === service),
      joins.filter(({ from }) => from === service),
      elsewhere.get(service),
    ),
  );
  return { edges, joins, unjoined: unjoinedMessages(joins, context) };
}

/** An all-in-one server contains most of the code of the services that it replaces. */
function isInProcess({ from, to, kind }: Join, { servers }: JoinContext): boolean {
  if (from === to) return true;
  if (kind === 'async' || !servers.includes(from) || `${from.directory}/`.startsWith(`${to.directory}/`)) return false;
  const own = [...to.files].filter((path) => path.startsWith(`${to.directory}/`));
  return own.filter((path) => from.files.has(path)).length > own.length / 2;
}
