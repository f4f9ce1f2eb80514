/** The Lambda handlers that a queue, stream, topic or event bus invokes. */
import type { LambdaFunction, Queue, Trigger } from '../deployment/index.ts';
import type { EntryReach } from '../recognisers/index.ts';
import type { ConsumerModel } from './model.ts';

type Policy = Pick<ConsumerModel, 'at' | 'redelivery' | 'redeliveryMs' | 'deadLetter'>;

/** One consumer for each trigger that delivers messages, and one for each subscription of its queue. */
export function lambdaConsumers(
  lambda: LambdaFunction,
  entry: EntryReach | undefined,
  queues: readonly Queue[],
  policyOfQueue: (queue: Queue) => Policy,
): readonly ConsumerModel[] {
  return (lambda.disabled === true ? [] : lambda.triggers).flatMap((trigger) => {
    const queue = queues.find(({ id }) => id === trigger.queue);
    const policy = queue ? policyOfQueue(queue) : policyOfTrigger(trigger, lambda);
    if (policy === undefined) return [];
    const common = { library: undefined, location: entry?.location, entry, lambda, ...policy };
    const forwarded = (queue?.subscriptions ?? []).map((subscription): ConsumerModel => ({
      ...common,
      ...subscription,
      queue: undefined,
      redelivery: 'none',
      forwarded: true,
    }));
    const topics = queue ? [queue.name] : (trigger.topics ?? []);
    return [{ ...common, broker: trigger.broker ?? 'AWS stream', topics, queue, trigger }, ...forwarded];
  });
}

/** The topics of a consumer that may be shown. A construct whose id is computed has none. */
export function namedTopics({ topics, queue, trigger }: ConsumerModel): readonly string[] {
  return (queue ?? trigger)?.isUnnamed === true ? [] : topics;
}

function policyOfTrigger({ kind, at, topics, retriesEnd, keepsFailures }: Trigger, lambda: LambdaFunction): Policy | undefined {
  const common = { at, redeliveryMs: undefined };
  if (kind === 'queue') return { ...common, redelivery: 'unknown', deadLetter: 'unknown' };
  if (kind === 'stream') {
    const redelivery = retriesEnd === undefined ? 'unknown' : retriesEnd ? 'limited' : 'unlimited';
    return { ...common, redelivery, deadLetter: keepsFailures === undefined ? 'unknown' : keepsFailures ? 'yes' : 'no' };
  }
  // Lambda retries an asynchronous invocation at most twice. Only here does the function's own dead-letter queue apply.
  return topics && { ...common, redelivery: 'limited', deadLetter: lambda.deadLetter ? 'yes' : 'unknown' };
}
