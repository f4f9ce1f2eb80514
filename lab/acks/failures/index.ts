import { kafkajs } from './kafka.ts';
import { graphileWorker, pgBoss } from './postgres.ts';
import type { FailureProof } from './proof.ts';
import { amqpConnectionManager, amqplib, rabbitmqClient } from './rabbitmq.ts';
import { beeQueue, bull, bullmq } from './redis.ts';
import { sqsConsumer } from './sqs.ts';

/** By package name. */
export const failureProofs: Readonly<Record<string, FailureProof>> = {
  amqplib,
  'amqp-connection-manager': amqpConnectionManager,
  'rabbitmq-client': rabbitmqClient,
  bullmq,
  bull,
  'bee-queue': beeQueue,
  'pg-boss': pgBoss,
  'graphile-worker': graphileWorker,
  kafkajs,
  'sqs-consumer': sqsConsumer,
};
