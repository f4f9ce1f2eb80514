/** Delivery facts that belong to no single library. Each library states its own in the `brokers` of its entry. */
import { libraries } from './registry.ts';
import type { BrokerFacts } from './schema.ts';
import { setOnBroker } from './shared/brokers.ts';

/** A Lambda function with an SQS event source: the batch is deleted when the handler resolves. */
export const lambdaQueue = { name: 'SQS', consume: { topic: [], ack: 'on-return', batch: true, ...setOnBroker } } as const;

/**
 * Streams that Lambda reads in batches, with the types of @types/aws-lambda and the member of a record that holds its data. The
 * checkpoint moves when the handler resolves: services-kinesis-batchfailurereporting in the Lambda developer guide.
 */
export const lambdaStreams: readonly { readonly name: string; readonly types: readonly string[]; readonly payload?: string }[] = [
  { name: 'DynamoDB Streams', types: ['DynamoDBStreamEvent', 'DynamoDBStreamHandler'], payload: 'dynamodb' },
  { name: 'Kinesis', types: ['KinesisStreamEvent', 'KinesisStreamHandler'], payload: 'kinesis' },
  { name: 'Kafka', types: ['MSKEvent', 'MSKHandler', 'SelfManagedKafkaEvent', 'SelfManagedKafkaHandler'] },
];

/**
 * The `queue` method of a Worker's default export. The batch is acknowledged when it resolves and retried when it rejects:
 * queues/configuration/javascript-apis.mdx in cloudflare/cloudflare-docs.
 */
export const workerQueue = {
  name: 'Cloudflare Queues',
  method: 'queue',
  messages: 'messages',
  type: 'MessageBatch',
  consume: { topic: [], ack: 'on-return', batch: true, ackMethods: ['ack', 'ackAll'], ...setOnBroker },
} as const;

/** How Bull, BullMQ and pg-boss add a repeating job, and the member of a job that holds its payload. */
export const repeatingJobs = { option: 'repeat', calls: /^(upsertJobScheduler|schedule)$/, payload: 'data' } as const;

/** The broker facts of all libraries. */
export const brokers: readonly BrokerFacts[] = libraries.flatMap((library) => library.brokers ?? []);
