// Names of packages that the catalog does not describe, and that probably queue messages or take locks.
import { heuristic } from './define.ts';

export const QUEUE_PACKAGE = heuristic(
  /queue|[a-z]eque\b|resque|mq\b|amqp|mqtt|kafka|rabbit|pub-?sub|(?:event|message|service)-?(?:bus|hubs?)\b|\b(?:jobs?|sqs|nats|bull)\b/,
  ['mongodb-queue', 'node-rdkafka', 'rsmq', '@acme/event-bus'],
  ['query-string', 'sequelize', 'busboy', 'array-unique'],
);
/** Brokers and job runners whose names do not say so. */
export const QUEUE_PRODUCT = heuristic(
  /\b(?:kue|rascal|rhea|nsqjs|pulsar|stomp(?:it|js)?|faktory|beanstalkd|celery|quirrel|hatchet|restatedev|moleculer|dapr|sidequest)\b/,
  ['kue', 'pulsar-client'],
  ['overhead'],
);
export const LOCK_PACKAGE = heuristic(
  /\b(?:red|redis|pg|dist|shed)?lock(?:s|er|ing)?\b|mutex|semaphore|\bleases?\b|\bleader\b|\bverrou\b/,
  ['@acme/locks', 'redis-leader', 'live-mutex'],
  ['code-block', 'clock', 'release-it', 'lockfile'],
);
/** Data structures and limiters within one process. */
export const IN_PROCESS_PACKAGE = heuristic(
  /^(?:p|async|await|promise|yocto|tiny|double-ended)-?(?:queue|lock|mutex|semaphore)|^(?:queue|semaphore|lock|mutexify)$|deque|^(?:@datastructures-js\/|[a-z-]*)priority/,
  ['await-semaphore', 'yocto-queue', 'queue', 'js-priority-queue'],
  ['mongodb-queue', 'pg-lock', '@acme/priority-queue'],
);
/** Dashboards, telemetry, test doubles, and other meanings of the words. */
export const AUXILIARY_PACKAGE = heuristic(
  /\b(?:types|board|arena|ui|otel|instrumentation|stats|mock|cdk|pulumi|microtask|tick|scroll|focus|package|yarn|auth0|rate-limit|schema-registry)\b/,
  ['@bull-board/api', 'queue-microtask', 'body-scroll-lock'],
  ['rabbitmq-client'],
);
