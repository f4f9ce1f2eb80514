/** The delivery semantics of an entry point, from its sender, broker, scheduler and platform together. */
import { workflowEngines } from '../../../catalog/index.ts';
import type { DeliverySemantics } from '../../../catalog/schema.ts';
import type { FileUnit } from '../../ir/unit.ts';
import type { ConsumerSite } from '../../program-facts.ts';
import type { DeliveredEntry } from '../../summaries/entries/delivery.ts';
import type { Entry } from '../../summaries/entries/entries.ts';
import { schedulesIn } from '../../summaries/entries/schedules.ts';
import { serverlessEntriesIn } from '../../summaries/entries/serverless.ts';
import { webhooksIn } from '../../summaries/entries/webhooks.ts';
import type { FunctionValue } from '../../values/abstract.ts';
import { calleeOf } from '../../values/callee.ts';
import type { Program } from '../../values/program.ts';
import { activityCalls, consumersIn, isRouteDeliveredOnce, workflowTasksIn } from '../messaging/index.ts';
import type { EntryDelivery } from './facts.ts';

type Source = DeliverySemantics & { readonly title: string };

const FIELDS = ['redelivery', 'acknowledgedBy', 'runsOnEveryReplica', 'stopsOnReturn'] as const;

/** Undefined for an ordinary route. The first source that knows a field decides it. */
export function deliveryOf(program: Program, unit: FileUnit, entry: Entry): EntryDelivery | undefined {
  const own = entry.handlers.at(-1);
  const isAt = (offset: number, handler: FunctionValue | undefined): boolean =>
    offset === entry.span[0] ||
    (entry.call === undefined && own !== undefined && handler?.unit === own.unit && handler.function === own.function);
  const registered = [...consumersIn(program, unit), ...workflowTasksIn(program, unit)].filter(({ site, handler }) =>
    isAt((site.registeredAt ?? site.location).start.offset, handler),
  );
  // One registration can have several tasks.
  const named = registered.filter(({ site }) => site.topics.some(({ name }) => entry.paths.includes(name)));
  const consumers = named.length > 0 ? named : registered;
  const others = [deliveredWebhooks, schedulesIn, serverlessEntriesIn]
    .flatMap((recognise): readonly DeliveredEntry[] => recognise(program, unit))
    // The registrations of one chain, `app.get(…).post(…)`, start at the same offset.
    .filter(({ span, handlers }) => isAt(span[1] === entry.span[1] ? span[0] : -1, handlers.at(-1)));
  const sources: readonly Source[] = [
    ...consumers.map(({ site }) => ofConsumer(site)),
    ...ofActivity(program, unit, entry),
    ...others.map(({ delivery }) => delivery),
  ];
  return sources.length === 0 ? undefined : combined(sources);
}

/** For a consumer that a wrapper registers, whose handler shows nothing of the broker. */
export function deliveryOfConsumer(site: ConsumerSite): EntryDelivery {
  return combined([ofConsumer(site)]);
}

export function combined(sources: readonly Source[]): EntryDelivery {
  const known = FIELDS.flatMap((field) =>
    sources
      .flatMap((source) => source[field] ?? [])
      .slice(0, 1)
      .map((value) => [field, value]),
  );
  return { sources: [...new Set(sources.map(({ title }) => title))], ...(Object.fromEntries(known) as DeliverySemantics) };
}

function deliveredWebhooks(program: Program, unit: FileUnit): readonly DeliveredEntry[] {
  return webhooksIn(program, unit).map((webhook) =>
    isRouteDeliveredOnce(program, webhook) ? { ...webhook, delivery: { ...webhook.delivery, redelivery: 'never' } } : webhook,
  );
}

/** An activity is retried if any proxy that calls it retries. */
export function ofActivity(program: Program, unit: FileUnit, { by, call, handlers }: Entry): readonly Source[] {
  const callee = by === 'job' && call !== undefined ? calleeOf(program, { unit, call }) : undefined;
  const operation = callee?.is === 'operation' ? callee.operation : undefined;
  const engine = operation?.is === 'handler' ? workflowEngines.get(operation.activitiesOf ?? '') : undefined;
  if (engine === undefined) return [];
  const calls = handlers.flatMap((handler) => activityCalls(program, handler));
  const runsOnce = calls.length > 0 && calls.every(({ site }) => site.redelivery.kind === 'none');
  return [runsOnce ? { ...engine, redelivery: 'never' } : engine];
}

const ACKNOWLEDGED_BY = { manual: 'call', 'on-return': 'return', 'on-delivery': 'delivery' } as const;

function ofConsumer({ broker, ackMode, redelivery }: ConsumerSite): Source {
  return {
    title: broker,
    ...(redelivery.kind !== 'unknown' && { redelivery: redelivery.kind === 'none' ? 'never' : 'automatic' }),
    ...(ackMode !== 'unknown' && { acknowledgedBy: ACKNOWLEDGED_BY[ackMode] }),
  };
}
