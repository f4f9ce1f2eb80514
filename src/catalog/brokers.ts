/** Delivery semantics of brokers and job queues. The entries under `libraries/` say how their calls are recognised. */

/** An argument of the call, or with `onClient` of the call that made its receiver; `option` is a path within it. */
export interface Slot {
  readonly argument: number;
  readonly option?: string;
  readonly onClient?: true;
  /** For a list of messages: the field of each that names its topic. */
  readonly each?: string;
}

export interface PublishFacts {
  /** The first that is given and not empty names the topic. */
  readonly topic: readonly Slot[];
  /** Methods or commands that publish; absent: the operations that have `delivers`. */
  readonly calls?: RegExp;
  /** An option of the first argument that tells it from a namesake in another service. */
  readonly requires?: string;
  /** Methods that return no promise. */
  readonly synchronous?: RegExp;
  /** The method of their result that sends the message and returns the promise. */
  readonly sentBy?: string;
  /** Messages are not stored: whoever is not listening misses them by design. */
  readonly ephemeral?: true;
  /** The queue is a table that a transaction can write to, when this option is given. */
  readonly transactionOption?: string;
  /** The consumer retries unless the publish has this option with this value. */
  readonly once?: Slot & { readonly equals: number };
}

/** How a handler fails a message, with default settings. */
export interface FailureFacts {
  /**
   * What a throw in an async handler does. `unhandled`: nothing awaits the handler, so the process ends. `failed`: the job is never
   * retried. `blocks`: the message is retried without limit, ahead of all later ones.
   */
  readonly onThrow: 'unhandled' | 'failed' | 'blocks' | 'redelivered';
  /** A clause for messages: what replaces an `unhandled` throw, or what gets a `failed` job retried. */
  readonly how?: string;
  /** Where it was read, if `lab acks` does not run it. */
  readonly source?: string;
}

export interface ConsumeFacts {
  readonly topic: readonly Slot[];
  /** Methods or commands that receive; absent: the `handler` operations. */
  readonly calls?: RegExp;
  /** Another method of the same client that `topic` is read from. */
  readonly subscribedBy?: string;
  readonly ack: 'manual' | 'on-return' | 'on-delivery' | 'unknown';
  /** Absent if it was not checked. Advice then prescribes no code. */
  readonly failure?: FailureFacts;
  /** Options that change `ack`. `needs` is another option without which it has no effect. */
  readonly switches?: readonly (Slot & { readonly equals: boolean | string; readonly ack: ConsumeFacts['ack']; readonly needs?: string })[];
  /** In these versions a handler that returns nothing leaves its message on the queue, unless the option `unless` is set. */
  readonly voidKeepsMessage?: { readonly package: string; readonly versions: string; readonly unless: Slot };
  /** The handler receives several messages. */
  readonly batch?: true;
  /** It does so if it is given in this option. */
  readonly batchHandler?: Slot;
  /** Acknowledging a message acknowledges all earlier ones. */
  readonly cumulativeAck?: true;
  /** Methods of a message or batch that acknowledge before the handler returns. */
  readonly ackMethods?: readonly string[];
  /** Methods of the options builder that is the subscription's last argument. */
  readonly builder?: { readonly manual: string; readonly wait: string; readonly defaultWaitMs: number };
  /** How to leave 'on-delivery', for messages. */
  readonly manualSetting?: string;
  /** The handler can report its outcome by a second parameter, or by what it returns. */
  readonly outcomeBy?: 'callback' | 'value';
  readonly redelivery: 'none' | 'unlimited' | 'configured';
  /** Nothing is retried unless the registration has this option. */
  readonly retriedWith?: Slot;
  readonly deadLetter: 'built-in' | 'unsupported' | 'not-in-code';
  /** Options in the second argument of the call that declares the queue. */
  readonly deadLetterOptions?: readonly string[];
  /** A pseudo-queue that cannot be acknowledged, and the option of a queue that dies with its consumer. */
  readonly transient?: { readonly queue: string; readonly option: string };
}

export interface BrokerFacts {
  readonly name: string;
  /** Ids of catalog entries. */
  readonly library: RegExp;
  /** Only for calls on a value of this kind. */
  readonly kind?: string;
  readonly publish?: PublishFacts;
  readonly consume?: ConsumeFacts;
}

const first: readonly Slot[] = [{ argument: 0 }];
const ofClient: readonly Slot[] = [{ argument: 0, onClient: true }];
const exchangeOrQueue: readonly Slot[] = [{ argument: 0 }, { argument: 1 }];
const named = (...options: string[]): readonly Slot[] => options.map((option) => ({ argument: 0, option }));
const always = /./;
const aws = /^aws-sdk-/;
const redis = /^(ioredis|iovalkey|redis-\d)/;

const jobs = { ack: 'on-return', redelivery: 'configured', deadLetter: 'built-in' } as const;
const setOnBroker = { redelivery: 'configured', deadLetter: 'not-in-code' } as const;
const broadcast = { topic: first, calls: /^subscribe$/, ack: 'on-delivery', redelivery: 'none', deadLetter: 'unsupported' } as const;
const redelivered: FailureFacts = { onThrow: 'redelivered' };
const bullFailure: FailureFacts = { onThrow: 'failed', how: "give the job attempts and backoff: { type: 'exponential', delay: 1000 }" };
const agendaJobs: ConsumeFacts = { topic: first, outcomeBy: 'callback', ...jobs };
const bossPublisher: PublishFacts = { topic: first, transactionOption: 'db' };
const rabbitConsumer: ConsumeFacts = {
  topic: first,
  ack: 'manual',
  failure: {
    onThrow: 'unhandled',
    how: 'call nack(message, false, false); give the queue a dead-letter exchange first, as that call otherwise discards the message',
  },
  ...setOnBroker,
  switches: [{ argument: 2, option: 'noAck', equals: true, ack: 'on-delivery' }],
  manualSetting: 'noAck: false',
  deadLetterOptions: ['deadLetterExchange', 'arguments.x-dead-letter-exchange'],
  transient: { queue: 'amq.rabbitmq.reply-to', option: 'exclusive' },
};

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

/** The first row that matches a call applies. */
export const brokers: readonly BrokerFacts[] = [
  { name: 'RabbitMQ', library: /^amqplib$/, publish: { topic: exchangeOrQueue, synchronous: always }, consume: rabbitConsumer },
  { name: 'RabbitMQ', library: /^amqp-connection-manager$/, publish: { topic: exchangeOrQueue }, consume: rabbitConsumer },
  { name: 'RabbitMQ', library: /^golevelup-nestjs-rabbitmq$/, publish: { topic: exchangeOrQueue } },
  {
    name: 'Kafka',
    library: /^(kafkajs|confluent-kafka)$/,
    publish: { topic: named('topic') },
    consume: {
      topic: named('topic', 'topics'),
      subscribedBy: 'subscribe',
      batchHandler: { argument: 0, option: 'eachBatch' },
      cumulativeAck: true,
      // Confluent's client seeks back too: lib/kafkajs/_consumer.js.
      failure: { onThrow: 'blocks' },
      // processEachBatch in src/consumer/runner.js of kafkajs 2.2.4 commits the resolved offsets even if the handler throws.
      ackMethods: ['resolveOffset'],
      ack: 'on-return',
      redelivery: 'unlimited',
      deadLetter: 'unsupported',
      switches: [
        { argument: 0, option: 'autoCommit', equals: false, ack: 'manual' },
        { argument: 0, option: 'eachBatchAutoResolve', needs: 'eachBatch', equals: false, ack: 'manual' },
      ],
    },
  },
  {
    // lib/stan.js of 0.3.2: without manualAcks a message is acknowledged as soon as its listeners have returned.
    name: 'NATS Streaming',
    library: /^node-nats-streaming$/,
    publish: { topic: first, synchronous: always },
    consume: {
      topic: ofClient,
      ack: 'on-delivery',
      redelivery: 'unlimited',
      deadLetter: 'unsupported',
      failure: { onThrow: 'unhandled', how: 'log it without calling ack()', source: 'lib/stan.js of 0.3.2' },
      builder: { manual: 'setManualAckMode', wait: 'setAckWait', defaultWaitMs: 30_000 },
      manualSetting: 'setManualAckMode(true)',
    },
  },
  { name: 'NATS', library: /^nats$/, kind: 'jetstream', publish: { topic: first } },
  { name: 'NATS', library: /^nats$/, publish: { topic: first, synchronous: always, ephemeral: true }, consume: broadcast },
  { name: 'Redis', library: redis, publish: { topic: first, calls: /^xadd$/i } },
  { name: 'Redis', library: redis, publish: { topic: first, ephemeral: true }, consume: broadcast },
  { name: 'MQTT', library: /^mqtt$/, publish: { topic: first, synchronous: /^publish$/ } },
  {
    name: 'SQS',
    library: aws,
    publish: { topic: named('QueueUrl'), calls: /^sendMessage(Batch)?$/i, requires: 'QueueUrl' },
    consume: { topic: named('QueueUrl'), calls: /^receiveMessage$/i, ack: 'manual', ...setOnBroker },
  },
  { name: 'SNS', library: aws, publish: { topic: named('TopicArn'), calls: /^publish(Batch)?$/i, requires: 'TopicArn' } },
  {
    name: 'EventBridge',
    library: aws,
    publish: { topic: [{ argument: 0, option: 'Entries', each: 'DetailType' }], calls: /^putEvents$/i, requires: 'Entries' },
  },
  { name: 'Kinesis', library: aws, publish: { topic: named('StreamName'), calls: /^putRecords?$/i, requires: 'StreamName' } },
  {
    name: 'SQS',
    library: /^sqs-consumer$/,
    consume: {
      topic: named('queueUrl'),
      ack: 'on-return',
      outcomeBy: 'value',
      failure: redelivered,
      ...setOnBroker,
      // executeHandler in dist/esm/consumer.js: 13.0.0 deletes the message after an undefined result, 14.2.8 does not.
      voidKeepsMessage: { package: 'sqs-consumer', versions: '>=14.0.0', unless: { argument: 0, option: 'alwaysAcknowledge' } },
      switches: [{ argument: 0, option: 'shouldDeleteMessages', equals: false, ack: 'manual' }],
    },
  },
  {
    name: 'Google Pub/Sub',
    library: /^google-cloud-pubsub$/,
    publish: { topic: ofClient },
    consume: {
      topic: ofClient,
      ack: 'manual',
      ...setOnBroker,
      failure: {
        onThrow: 'unhandled',
        how: 'call message.nack(); limit redelivery with a dead-letter topic',
        source: '_dispense in lease-manager.js of 5.3.1',
      },
    },
  },
  {
    name: 'Azure Service Bus',
    library: /^azure-service-bus$/,
    publish: { topic: ofClient },
    consume: {
      topic: ofClient,
      ...jobs,
      failure: { ...redelivered, source: 'streamingReceiver.js of 7.9.5' },
      manualSetting: "receiveMode: 'peekLock'",
      switches: [
        { argument: -1, onClient: true, option: 'receiveMode', equals: 'receiveAndDelete', ack: 'on-delivery' },
        { argument: 1, option: 'autoCompleteMessages', equals: false, ack: 'manual' },
      ],
    },
  },
  { name: 'BullMQ', library: /^(nestjs-)?bullmq$/, publish: { topic: ofClient }, consume: { topic: first, ...jobs, failure: bullFailure } },
  {
    name: 'Bull',
    library: /^(nestjs-)?bull$/,
    publish: { topic: ofClient },
    consume: { topic: ofClient, outcomeBy: 'callback', ...jobs, failure: bullFailure },
  },
  {
    name: 'Bee-Queue',
    library: /^bee-queue$/,
    publish: { topic: ofClient, synchronous: /^createJob$/, sentBy: 'save' },
    consume: {
      topic: ofClient,
      outcomeBy: 'callback',
      ...jobs,
      failure: {
        onThrow: 'failed',
        how: "give the job .retries(4).backoff('exponential', 1000) and the worker's queue activateDelayedJobs: true",
      },
    },
  },
  {
    name: 'pg-boss',
    library: /^pg-boss-9$/,
    publish: bossPublisher,
    consume: { topic: first, ...jobs, failure: { onThrow: 'failed', how: 'give the job a retryLimit and retryBackoff: true' } },
  },
  { name: 'pg-boss', library: /^pg-boss(?!-9$)/, publish: bossPublisher, consume: { topic: first, ...jobs, failure: redelivered } },
  {
    name: 'Graphile Worker',
    library: /^graphile-worker$/,
    publish: { topic: first, once: { argument: 2, option: 'maxAttempts', equals: 1 } },
    consume: { topic: [], ...jobs, failure: redelivered },
  },
  { name: 'Agenda', library: /^agenda-5$/, publish: { topic: [] }, consume: { ...agendaJobs, redelivery: 'none' } },
  {
    name: 'Agenda',
    library: /^agenda$/,
    publish: { topic: [] },
    consume: {
      ...agendaJobs,
      retriedWith: { argument: 2, option: 'backoff' },
      failure: { ...redelivered, source: 'handleRetry in dist/Job.js of 6.2.6' },
    },
  },
  { name: 'Inngest', library: /^inngest$/, publish: { topic: named('name') } },
  { name: 'QStash', library: /^upstash-qstash$/, publish: { topic: named('topic'), once: { argument: 0, option: 'retries', equals: 0 } } },
  {
    name: 'NestJS transport',
    library: /^nestjs-microservices$/,
    publish: { topic: first, synchronous: always },
    consume: { topic: first, ack: 'unknown', ...setOnBroker },
  },
];
