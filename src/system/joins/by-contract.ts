/** Joins the two ends of a message pattern, exchange, queue, gRPC service or tRPC router. */
import type { Contract } from '../../link/index.ts';
import { isSameSpan } from '../line.ts';
import { mayBeSame, resolveName } from '../messaging.ts';
import type { Peer, ServiceModel } from '../model.ts';
import { isDistinctive, matchesTopic } from './by-topic.ts';
import { isInside, isReceiver, originOf, type Join, type JoinContext } from './join.ts';
import { onlyServer, serviceNamedBy } from './service-names.ts';

interface End extends Contract {
  readonly service: ServiceModel;
  /** The broker, where the call is known to use one. */
  readonly broker: Peer | undefined;
}

const LABELS: Readonly<Record<Contract['kind'], string>> = {
  pattern: 'pattern',
  event: 'event',
  topic: 'topic',
  queue: 'queue',
  exchange: 'exchange',
  grpc: 'gRPC',
  trpc: 'tRPC',
};

export function joinByContract(context: JoinContext): readonly Join[] {
  const ends = context.services.flatMap((service) => endsOf(service, context));
  const senders = ends.filter(({ side }) => side === 'sends');
  return senders.flatMap((sender) =>
    [...new Set(targetsOf(sender, ends, context))].map((to): Join => ({
      from: sender.service,
      to,
      site: sender,
      inferred: true,
      kind: ['pattern', 'grpc', 'trpc'].includes(sender.kind) ? 'sync' : 'async',
      via: describe(sender),
      ...(sender.kind === 'pattern' && { handlers: ends.filter((end) => end.service === to && handles(end, sender)).map(originOf) }),
    })),
  );
}

function handles({ side, name }: End, sender: End): boolean {
  return side === 'receives' && name !== undefined && sender.name !== undefined && matchesTopic(name, sender.name);
}

function describe({ kind, name, key = '', clientNames }: End): string {
  return name === undefined ? `client ${clientNames?.at(-1) ?? ''}` : `${LABELS[kind]} ${name} ${key}`.trim();
}

function endsOf(service: ServiceModel, { topology, connections }: JoinContext): readonly End[] {
  const brokers = connections.filter((one) => one.service === service && one.peer.kind === 'broker');
  const jobs = service.publishes
    .filter(({ site }) => site.broker === 'BullMQ')
    .flatMap(({ site: { location }, topics }) =>
      topics.map((name): Contract => ({ kind: 'queue', side: 'sends', name, location, callers: [] })),
    );
  const contracts = [...[...service.files].flatMap((path) => topology.linksIn(path).contracts), ...jobs];
  return contracts
    .filter((one) => isInside(one, service))
    .map((contract) => {
      const resolve = (name: string | undefined): string | undefined => name && resolveName(name, service.environment);
      const own = brokers.find(({ calls, consumers }) =>
        [...calls, ...consumers].some(({ location }) => location !== undefined && isSameSpan(location, contract.location)),
      );
      const broker = (own ?? (brokers.length === 1 ? brokers[0] : undefined))?.peer;
      return { ...contract, service, broker, name: resolve(contract.name), key: resolve(contract.key), queue: resolve(contract.queue) };
    })
    .filter((end) => topology.isCalledWithin(originOf(end), service.files) !== false);
}

function targetsOf(sender: End, all: readonly End[], context: JoinContext): readonly ServiceModel[] {
  const isOtherBroker = ({ broker }: End): boolean =>
    broker?.host !== undefined && sender.broker?.host !== undefined && !mayBeSame(broker, sender.broker);
  const ofKind = (wanted: Contract['kind']): readonly End[] => all.filter(({ kind, side }) => side === 'receives' && kind === wanted);
  const named = (wanted: Contract['kind']): readonly End[] =>
    ofKind(wanted).filter(
      (end) =>
        !isOtherBroker(end) &&
        end.name !== undefined &&
        sender.name !== undefined &&
        isDistinctive(sender.name) &&
        matchesTopic(end.name, sender.name) &&
        isReceiver(end.service, originOf(end), sender.service),
    );
  switch (sender.kind) {
    case 'pattern':
    case 'event':
      return handlersOf(sender, servicesOf(named('pattern')), context);
    case 'topic':
    case 'queue':
      return servicesOf(named(sender.kind));
    case 'exchange':
      return named('exchange')
        .filter((binding) => isRouted(sender, binding, all))
        .flatMap((one) => readersOf(one, ofKind('queue')));
    case 'grpc':
      return grpcServers(sender, ofKind('grpc'), context);
    case 'trpc':
      return trpcServers(sender, servicesOf(ofKind('trpc')), context);
  }
}

function servicesOf(ends: readonly End[]): readonly ServiceModel[] {
  return [...new Set(ends.map(({ service }) => service))];
}

function listOf(service: ServiceModel | undefined): readonly ServiceModel[] {
  return service === undefined ? [] : [service];
}

/** A request has one receiver, which the name of its client tells where several services handle the pattern. */
function handlersOf(
  { kind, name, clientNames = [], broker, service }: End,
  handlers: readonly ServiceModel[],
  { services }: JoinContext,
): readonly ServiceModel[] {
  const addressee = clientNames.map((client) => serviceNamedBy(client, services)).find((one) => one !== undefined && one !== service);
  if (handlers.length === 0) return name === undefined || addressee?.analysed === false ? listOf(addressee) : [];
  if (kind === 'event' && /Kafka|NATS|Redis|MQTT/.test(broker?.name ?? '')) return handlers;
  if (addressee !== undefined && handlers.includes(addressee)) return [addressee];
  return kind === 'event' || handlers.length === 1 ? handlers : [];
}

/** A fanout exchange is bound without a key. Unresolved keys join only where one service is alone on its side of the exchange. */
function isRouted({ name, key }: End, { key: binding }: End, all: readonly End[]): boolean {
  if (binding === '' || binding === '#') return true;
  if (key !== undefined && binding !== undefined) return matchesTopic(binding, key);
  const ends = all.filter((end) => end.kind === 'exchange' && end.name === name);
  return ['sends', 'receives'].some((side) => servicesOf(ends.filter((end) => end.side === side)).length === 1);
}

/** Publishers often declare the bindings too, so a named queue belongs to whoever consumes it. */
function readersOf({ service, queue }: End, consumers: readonly End[]): readonly ServiceModel[] {
  if (queue === undefined || queue === '' || !isDistinctive(queue)) return [service];
  return servicesOf(consumers.filter((one) => one.name === queue || (one.service === service && one.name === undefined)));
}

/** `orders` for `OrdersServiceClient`, `OrdersServiceService` and `ORDERS_SERVICE_NAME`. */
function grpcName({ name = '' }: End): string {
  return name
    .slice(name.lastIndexOf('.') + 1)
    .toLowerCase()
    .replaceAll('_', '')
    .replace(/(?:client|definition|name|controller|controllermethods)$/, '')
    .replace(/(?:service){1,2}$/, '');
}

/** A server in another language is known by its name alone. */
function grpcServers(stub: End, servers: readonly End[], { services }: JoinContext): readonly ServiceModel[] {
  const name = grpcName(stub);
  if (name === '' || name === 'health') return [];
  const found = servicesOf(servers.filter((server) => grpcName(server) === name));
  return found.length === 1 ? found : listOf(serviceNamedBy(name, found.length > 0 ? found : services.filter(({ analysed }) => !analysed)));
}

/** The router's type often comes from a barrel file that no service runs, so its package counts too. */
function trpcServers({ definedIn, service }: End, servers: readonly ServiceModel[], { packageOf }: JoinContext): readonly ServiceModel[] {
  if (definedIn === undefined) return [];
  const byFile = servers.filter(({ files }) => files.has(definedIn));
  const found =
    byFile.length > 0 ? byFile : servers.filter(({ files }) => [...files].some((path) => packageOf(path) === packageOf(definedIn)));
  return found.includes(service) ? [] : listOf(onlyServer(found));
}
