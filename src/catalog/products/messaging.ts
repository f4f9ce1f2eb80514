/** Message brokers and job queues. */
import type { Product } from './product.ts';

const broker = { kind: 'broker' } as const;
const queue = { kind: 'broker', type: 'queue' } as const;

export const messaging: readonly Product[] = [
  {
    name: 'RabbitMQ',
    ...broker,
    packages: [
      'amqplib',
      'amqp-connection-manager',
      '@golevelup/nestjs-rabbitmq',
      'rabbitmq-client',
      'rascal',
      'amqp-ts',
      'nestjs-rmq',
      '@cloudamqp/amqp-client',
    ],
    words: ['rmq'],
  },
  {
    name: 'Kafka',
    ...broker,
    packages: ['kafkajs', '@confluentinc/kafka-javascript', 'node-rdkafka', 'kafka-node', '@platformatic/kafka', '@upstash/kafka'],
  },
  {
    name: 'NATS Streaming',
    ...broker,
    packages: ['node-nats-streaming', '@nestjs-plugins/nestjs-nats-streaming-transport'],
    words: ['nats-streaming'],
  },
  {
    name: 'NATS',
    ...broker,
    packages: ['nats', '@nats-io/transport-node', '@nats-io/nats-core', '@nestjs-plugins/nestjs-nats-jetstream-transport'],
  },
  { name: 'MQTT', ...broker, packages: ['mqtt', 'async-mqtt'] },
  { name: 'Pulsar', ...broker, packages: ['pulsar-client'] },
  { name: 'NSQ', ...broker, packages: ['nsqjs'], creates: ['Reader', 'Writer'] },
  { name: 'Google Pub/Sub', ...broker, packages: ['@google-cloud/pubsub'] },
  { name: 'Azure Service Bus', ...broker, packages: ['@azure/service-bus'] },
  { name: 'Azure Event Hubs', ...broker, packages: ['@azure/event-hubs'] },
  { name: 'Azure Event Grid', ...broker, packages: ['@azure/eventgrid'] },
  { name: 'BullMQ', ...queue, packages: ['bullmq', '@taskforcesh/bullmq-pro', '@nestjs/bullmq'], runsOn: 'Redis' },
  { name: 'Bull', ...queue, packages: ['bull', '@nestjs/bull'], runsOn: 'Redis' },
  { name: 'Bee-Queue', ...queue, packages: ['bee-queue'], runsOn: 'Redis' },
  { name: 'Kue', ...queue, packages: ['kue'], runsOn: 'Redis' },
  { name: 'Resque', ...queue, packages: ['node-resque'], runsOn: 'Redis' },
  { name: 'RSMQ', ...queue, packages: ['rsmq'], runsOn: 'Redis' },
  { name: 'pg-boss', ...queue, packages: ['pg-boss'], runsOn: 'PostgreSQL' },
  { name: 'Graphile Worker', ...queue, packages: ['graphile-worker'], runsOn: 'PostgreSQL' },
  { name: 'Agenda', ...queue, packages: ['agenda', '@hokify/agenda'], runsOn: 'MongoDB' },
  { name: 'Inngest', ...queue, packages: ['inngest'] },
  { name: 'QStash', ...queue, packages: ['@upstash/qstash'] },
  { name: 'Vercel Queues', ...queue, packages: ['@vercel/queue'] },
  { name: 'Trigger.dev', ...queue, packages: ['@trigger.dev/sdk'], creates: ['trigger', 'batchTrigger'] },
  { name: 'Google Cloud Tasks', ...queue, packages: ['@google-cloud/tasks'] },
  { name: 'Azure Queue Storage', ...queue, packages: ['@azure/storage-queue'] },
];
