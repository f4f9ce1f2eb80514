/** Parts of the `brokers` facts that several entries share. */
import type { BrokerFacts, Slot } from '../schema.ts';

export const firstArgument: readonly Slot[] = [{ argument: 0 }];
export const ofClient: readonly Slot[] = [{ argument: 0, onClient: true }];
export const inOption = (...options: string[]): readonly Slot[] => options.map((option) => ({ argument: 0, option }));

export const jobs = { ack: 'on-return', redelivery: 'configured', deadLetter: 'built-in' } as const;
export const setOnBroker = { redelivery: 'configured', deadLetter: 'not-in-code' } as const;
export const broadcast = {
  topic: firstArgument,
  calls: ['subscribe'],
  ack: 'on-delivery',
  redelivery: 'none',
  deadLetter: 'unsupported',
} as const;

export const redisBrokers: readonly BrokerFacts[] = [
  { name: 'Redis', publish: { topic: firstArgument, calls: ['xadd'] } },
  { name: 'Redis', publish: { topic: firstArgument, ephemeral: true }, consume: broadcast },
];

export const awsBrokers: readonly BrokerFacts[] = [
  {
    name: 'SQS',
    publish: { topic: inOption('QueueUrl'), calls: ['sendMessage', 'sendMessageBatch'], requires: 'QueueUrl', callback: 1 },
    consume: { topic: inOption('QueueUrl'), calls: ['receiveMessage'], ack: 'manual', ...setOnBroker },
  },
  { name: 'SNS', publish: { topic: inOption('TopicArn'), calls: ['publish', 'publishBatch'], requires: 'TopicArn', callback: 1 } },
  {
    name: 'EventBridge',
    publish: { topic: [{ argument: 0, option: 'Entries', each: 'DetailType' }], calls: ['putEvents'], requires: 'Entries', callback: 1 },
  },
  { name: 'Kinesis', publish: { topic: inOption('StreamName'), calls: ['putRecord', 'putRecords'], requires: 'StreamName', callback: 1 } },
];
