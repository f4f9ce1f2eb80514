/** The tables that describe the system: services, dependencies, topics and entry points. */
import type { Dependency, Place, Retry, Review, ServiceDependency } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import { limitedTable, type Markup, type Row, type Section } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { blastRadius } from '../service-map.ts';

const PER_CELL = 3;
const WORST_ROUTES = 5;

/** Every service, analysed or not. */
export function serviceSection({ services = [] }: Review, markup: Markup): Section {
  const { text, strong, place } = markup;
  const rows = services.map(({ name, kind, language, analysed, replicas, files, entryPoints, findings, declaredAt, tracing, variant }) => ({
    services: [name],
    cells: [
      strong(name),
      kind === 'unassigned' ? 'reached by no service' : kind,
      text(analysed ? language : `${language}, not analysed`) + (tracing === 'package' ? '<br>whole package' : ''),
      String(replicas ?? '–'),
      ...[files, entryPoints.length, findings.length].map((value) => (analysed ? String(value) : '–')),
      firstOf(declaredAt.map(place), PER_CELL, '<br>'),
      text(variant?.judged ?? '–'),
    ],
  }));
  const head = ['Service', 'Kind', 'Language', 'Replicas', 'Files', 'Entry points', 'Findings', 'Declared in', 'Deployment judged'];
  return { id: 'all-services', title: 'Services', blocks: [markup.table(head, rows)] };
}

/** One row for each service and peer, the most needed first; or for each client in a review that has no services. */
export function dependencySection({ serviceDependencies = [], dependencies }: Review, markup: Markup): Section {
  const rows =
    serviceDependencies.length > 0
      ? serviceDependencies.toSorted((a, b) => blastRadius(b) - blastRadius(a)).map((dependency) => peerRow(dependency, markup))
      : dependencies.map((dependency) => clientRow(dependency, markup));
  const head = ['Dependency', 'Calls', 'Timeout', 'Attempts', 'Worst case', 'Breaker', 'Transport'];
  return { id: 'dependencies', title: `Dependencies (${rows.length})`, blocks: limitedTable(markup, head, rows) };
}

function peerRow(dependency: ServiceDependency, markup: Markup): Row {
  const { service, peer, libraries, at, breaker, transport, via, inferred } = dependency;
  const radius = blastRadius(dependency);
  const usage = [
    libraries.length > 0 && libraries.join(', '),
    via !== undefined && `${inferred ? 'inferred from' : 'through'} ${via}`,
    radius > 0 && `needed by ${count(radius, 'entry point')}`,
  ]
    .filter((part) => part !== false)
    .join('; ');
  const name = [markup.strong(`${service} → ${peer}`), markup.text(usage), ...at.slice(0, 1).map(markup.place)];
  return { services: [service, peer], cells: [name.join('<br>'), ...policyCells(dependency, markup), breaker, transport] };
}

function clientRow(client: Dependency, markup: Markup): Row {
  const name = [markup.code(client.name), markup.text(client.library.title), ...client.at.slice(0, 1).map(markup.place)];
  return { cells: [name.join('<br>'), ...policyCells(client, markup), 'unknown', 'unknown'] };
}

type Policy = Pick<ServiceDependency, 'kind' | 'calls' | 'idempotency' | 'timeouts' | 'retries' | 'meshAttempts' | 'latency'>;

/** The cells Calls, Timeout, Attempts and Worst case. */
export function policyCells(
  { kind, calls, idempotency, timeouts, retries, meshAttempts, latency }: Policy,
  markup: Markup,
): readonly string[] {
  const { text, strong } = markup;
  const limits = timeouts.map((timeout) => {
    const shown = timeout.state === 'none' ? strong(timeout.text) : text(timeout.text);
    return timeouts.length > 1 ? `${shown} ×${timeout.sites}` : shown;
  });
  const attempts = [...describeRetries(retries, markup), ...(meshAttempts === undefined ? [] : [`× ${meshAttempts} (mesh)`])];
  const requests = latency?.amplification ?? 1;
  return [
    calls === 0
      ? 'not traced'
      : `${calls} ${kind}${idempotency === 'unknown' ? '' : `;<br>${idempotency.replace(/^writes/, 'has writes')}`}`,
    limits.join('<br>') || 'unknown',
    attempts.join('<br>') || 'no retry seen',
    latency === undefined ? '–' : `${text(latency.text)}${requests > 1 ? `<br>up to ${requests} requests` : ''}`,
  ];
}

/** Equal retries share a line, because a line for each would read as layers that multiply. */
function describeRetries(retries: readonly Retry[], { text, place }: Markup): readonly string[] {
  const groups = groupBy(retries, ({ by, what, attempts, backoff, jitter }) => [by, what, attempts, backoff, jitter].join());
  return [...groups.values()].map((same) => {
    const [{ what, attempts, backoff, jitter }] = same;
    const places = same.flatMap(({ at }) => (at === undefined ? [] : [place(at)]));
    return `${attempts} (${firstOf([text(what), ...places], 2)}); backoff: ${backoff}; jitter: ${jitter}`;
  });
}

/** How services reach each other: topics, and chains of synchronous calls. */
export function flowSection({ topics = [], chains = [] }: Review, markup: Markup): Section {
  const { text, code, strong } = markup;
  const names = (services: readonly string[]): string => text(services.join(', ')) || 'none seen';
  const topicRows = topics.map(({ name, broker, publishers, consumers }) => ({
    services: [...publishers, ...consumers],
    cells: [code(name), text(broker), names(publishers), names(consumers)],
  }));
  const chainRows = chains.map(({ services, cycle }) => ({
    services,
    cells: [text(services.join(' → ')), cycle ? strong('cycle') : String(services.length - 1)],
  }));
  const blocks = [
    ...limitedTable(markup, ['Topic or queue', 'Broker', 'Publishers', 'Consumers'], topicRows),
    ...limitedTable(markup, ['Synchronous chain', 'Hops'], chainRows),
  ];
  return { id: 'flows', title: 'Topics and call chains', blocks };
}

/** `request (Stripe, Vercel): may arrive again, stops on return`. */
function triggerOf(by: string, delivery: NonNullable<Review['services']>[number]['entryPoints'][number]['delivery']): string {
  if (delivery === undefined) return by;
  const traits = [
    delivery.redelivery === 'automatic' && 'may arrive again',
    delivery.runsOnEveryReplica === true && 'runs on every replica',
    delivery.stopsOnReturn === true && 'stops on return',
  ].filter((trait) => trait !== false);
  return `${by} (${delivery.sources.join(', ')})${traits.length > 0 ? `: ${traits.join(', ')}` : ''}`;
}

/** Entry points that wait for a remote call, the worst first. */
export function entrySection({ entries, services = [] }: Review, markup: Markup): Section {
  const { text, code, place } = markup;
  const keyOf = ({ path, line }: Place): string => `${path}:${line}`;
  const owned = services.flatMap(({ name, entryPoints }) => entryPoints.map((entry) => ({ ...entry, service: name })));
  const owners = groupBy(owned, ({ at }) => keyOf(at));
  // Jobs, consumers and webhooks are few and differ from each other, so only plain routes are left out.
  const routes = entries.filter(({ by, at }) => by === 'request' && owners.get(keyOf(at))?.[0]?.delivery?.redelivery !== 'automatic');
  const omitted = new Set(markup.concise ? routes.slice(WORST_ROUTES) : []);
  const rows = entries
    .filter((entry) => !omitted.has(entry))
    .map(({ name, by, poller, at, latency, bound, requests, calls }) => ({
      services: owners.get(keyOf(at))?.map(({ service }) => service),
      cells: [
        `${code(name)}<br>${place(at)}`,
        text(triggerOf(poller ? 'poller' : by, owners.get(keyOf(at))?.[0]?.delivery)),
        text(latency.text),
        bound === undefined ? '–' : `${text(bound.text)}, ${code(bound.by)} ${place(bound.at)}`,
        requests.more ? `${requests.seen} or more` : String(requests.seen),
        firstOf([...new Set(calls.map((call) => code(call.name)))], PER_CELL, '<br>'),
      ],
    }));
  const head = ['Entry point', 'Trigger', 'Worst case', 'Limit in code', 'Remote requests', 'Waits for'];
  const rest = omitted.size > 0 ? [markup.paragraph(`${count(omitted.size, 'more route')} in the HTML and JSON reviews.`)] : [];
  return {
    id: 'entries',
    title: `Entry points with remote calls (${entries.length})`,
    blocks: [...limitedTable(markup, head, rows), ...rest],
  };
}
