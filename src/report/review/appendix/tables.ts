/** The tables that describe the system: services, dependencies, topics and entry points. */
import type { Dependency, Place, Retry, Review, ServiceDependency } from '../../../../checklist/index.ts';
import { groupBy } from '../../group-by.ts';
import { count } from '../../markdown-text.ts';
import { limitedTable, type Markup, type Row, type Section } from '../markup.ts';
import { firstOf } from '../phrases.ts';
import { blastRadius, serviceLabel } from '../service-map.ts';

const PER_CELL = 3;
const WORST_ROUTES = 5;

/** Every service, analysed or not. */
export function serviceSection({ services = [] }: Review, markup: Markup): Section {
  const { text, strong, place } = markup;
  const rows = services.map(({ name, kind, language, analysed, replicas, files, entryPoints, findings, declaredAt, tracing, variant }) => ({
    services: [name],
    cells: [
      strong(name),
      kind === 'unassigned' ? 'not traced to a service' : kind,
      text(analysed ? language : `${language}, not analysed`) + (tracing === 'package' ? '<br>whole package' : ''),
      String(replicas ?? '–'),
      ...[files, entryPoints.length, findings.length].map((value) => (analysed ? String(value) : '–')),
      firstOf(declaredAt.map(place), PER_CELL, '<br>'),
      text(variant?.judged ?? '–'),
    ],
  }));
  const head = ['Service', 'Kind', 'Language', 'Replicas', 'Files', 'Entry points seen', 'Findings', 'Declared in', 'Deployment judged'];
  return { id: 'all-services', title: 'Services', blocks: [markup.table(head, rows)] };
}

/** One row for each service and peer, the most needed first; or for each client in a review that has no services. */
export function dependencySection({ serviceDependencies = [], dependencies, services = [] }: Review, markup: Markup): Section {
  const rows =
    serviceDependencies.length > 0
      ? serviceDependencies
          .toSorted((a, b) => blastRadius(b) - blastRadius(a))
          .map((dependency) => peerRow(dependency, serviceLabel(dependency.service, services), markup))
      : dependencies.map((dependency) => clientRow(dependency, markup));
  const head = ['Dependency', ...POLICY_COLUMNS];
  return { id: 'dependencies', title: `Dependencies (${rows.length})`, blocks: limitedTable(markup, head, rows) };
}

function peerRow(dependency: ServiceDependency, user: string, markup: Markup): Row {
  const { service, peer, libraries, at, via, inferred } = dependency;
  const usage = [libraries.length > 0 && libraries.join(', '), via !== undefined && `${inferred ? 'inferred from' : 'through'} ${via}`]
    .filter((part) => part !== false)
    .join('; ');
  const name = [markup.strong(`${user} → ${peer}`), markup.text(usage), ...at.slice(0, 1).map(markup.place)];
  return { services: [service, peer], cells: [name.join('<br>'), ...policyCells(dependency, markup)] };
}

function clientRow(client: Dependency, markup: Markup): Row {
  const name = [markup.code(client.name), markup.text(client.library.title), ...client.at.slice(0, 1).map(markup.place)];
  return { cells: [name.join('<br>'), ...policyCells(client, markup)] };
}

export const POLICY_COLUMNS = ['Timeouts of the traced calls', 'Attempts of the retries seen'];

export function policyCells(
  { timeouts, retries, meshAttempts }: Pick<ServiceDependency, 'timeouts' | 'retries' | 'meshAttempts'>,
  markup: Markup,
): readonly string[] {
  const attempts = [...describeRetries(retries, markup), ...(meshAttempts === undefined ? [] : [`× ${meshAttempts} (mesh)`])];
  return [timeoutTexts(timeouts).map(markup.text).join('<br>'), attempts.join('<br>') || 'unknown'];
}

/** Each once, and never empty. */
export function timeoutTexts(timeouts: ServiceDependency['timeouts']): readonly string[] {
  const texts = timeouts.map(({ state, text }) => (state === 'unknown' ? 'unknown' : text.replace(/^none$/, 'none set')));
  return texts.length > 0 ? [...new Set(texts)] : ['unknown'];
}

/** Equal retries share a line, because a line for each would read as layers that multiply. */
function describeRetries(retries: readonly Retry[], { text, place }: Markup): readonly string[] {
  return [...groupBy(retries, ({ by, what, attempts }) => [by, what, attempts].join()).values()].map((same) => {
    const [{ what, attempts }] = same;
    const places = same.flatMap(({ at }) => (at === undefined ? [] : [place(at)]));
    return `${attempts === 'endless' ? 'no limit seen' : attempts} (${firstOf([text(what), ...places], 2)})`;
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
    .map(({ name, by, poller, at, bound, calls }) => ({
      services: owners.get(keyOf(at))?.map(({ service }) => service),
      cells: [
        `${code(name)}<br>${place(at)}`,
        text(triggerOf(poller ? 'poller' : by, owners.get(keyOf(at))?.[0]?.delivery)),
        bound === undefined ? '–' : `${text(bound.text)}, ${code(bound.by)} ${place(bound.at)}`,
        firstOf([...new Set(calls.map((call) => code(call.name)))], PER_CELL, '<br>'),
      ],
    }));
  const head = ['Entry point', 'Trigger', 'Limit seen in code', 'May wait for'];
  const rest = omitted.size > 0 ? [markup.paragraph(`${count(omitted.size, 'more route')} in the HTML and JSON reviews.`)] : [];
  return {
    id: 'entries',
    title: `Entry points with remote calls (${entries.length})`,
    blocks: [...limitedTable(markup, head, rows), ...rest],
  };
}
