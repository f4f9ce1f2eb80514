/** Subscriptions that code creates on SNS and Google Pub/Sub. */
import type { CodeSubscription } from '../../link/index.ts';
import { callsNamed, type FileUnit } from '../../link/ir/index.ts';
import { argument, argumentRef, callees, type CallRef, type Program } from '../../link/values/index.ts';
import { memberRef } from '../retries/index.ts';
import { namesAt, readingsOf, type ContractTerms } from './contract-names.ts';

/** The possible names of each end. Undefined for a call that creates no subscription. */
type Ends = { readonly topics: readonly string[]; readonly targets: readonly string[] } | undefined;

const READERS = [
  { broker: 'SNS', methods: ['subscribe', 'SubscribeCommand'], read: snsEnds },
  { broker: 'Google Pub/Sub', methods: ['createSubscription', 'subscription'], read: pubSubEnds },
] as const;

/** The subscriptions of a file whose topic and target both resolve. */
export function subscriptionsIn(program: Program, unit: FileUnit): readonly CodeSubscription[] {
  return READERS.flatMap(({ broker, methods, read }) =>
    callsNamed(unit, methods)
      .flatMap((call) => readingsOf(program, { unit, call }, (seen) => termsOf(read(program, seen))))
      .flatMap(({ terms: { name: topic, queue: target }, callers }) => {
        const { path } = callers.at(-1)?.unit ?? unit;
        return topic === undefined || target === undefined ? [] : [{ broker, topic, target, path }];
      }),
  );
}

function termsOf(ends: Ends): readonly ContractTerms[] {
  if (ends === undefined) return [];
  const { topics, targets } = ends;
  const common = { kind: 'topic', side: 'receives' } as const;
  // With several names on both sides, it is unknown which belong together.
  if (Math.min(topics.length, targets.length) !== 1) return [{ ...common, name: undefined }];
  return topics.flatMap((name) => targets.map((queue) => ({ ...common, name, queue })));
}

/** `new SubscribeCommand({ TopicArn, Protocol: 'sqs', Endpoint })`, `sns.subscribe({ … })`. */
function snsEnds(program: Program, ref: CallRef): Ends {
  const options = argument(program, ref, 0);
  const read = (option: string): readonly string[] => namesAt(program, options && memberRef(program, options, (key) => key === option));
  return read('Protocol').includes('sqs') ? { topics: read('TopicArn'), targets: read('Endpoint') } : undefined;
}

/** `topic.createSubscription(name)`, `topic.subscription(name)`, `pubsub.createSubscription(topic, name)`. */
function pubSubEnds(program: Program, ref: CallRef): Ends {
  const callee = callees(program, ref).find((one) => one.is === 'operation');
  if (callee === undefined || callee.library.traits?.subscribesToTopics !== true) return undefined;
  const read = (call: CallRef | undefined, position: number): readonly string[] => namesAt(program, call && argumentRef(call, position));
  if (callee.on?.kind === 'topic') return { topics: read(callee.on.creation, 0), targets: read(ref, 0) };
  return ref.unit.callName(ref.call) === 'createSubscription' ? { topics: read(ref, 0), targets: read(ref, 1) } : undefined;
}
