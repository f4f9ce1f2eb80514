/** Behaviour that only some libraries have. Each pattern matches their ids, with those of their older versions and wrappers. */
export const traits = {
  /** It maintains `updatedAt` itself. */
  setsTimestamps: /prisma|mongoose|sequelize|typeorm/,
  /** It raises a version column with every update. */
  raisesVersion: /typeorm/,
  /** After a conflict under WATCH, `exec()` gives null and does not throw. */
  execGivesNull: /ioredis/,
  /** `save()` may send a change to an array as an atomic operator. */
  savesArrayChanges: /^mongo/,
  /** A Prisma schema declares its database and every unique key. */
  hasPrismaSchema: /prisma/,
  /** A refund without an amount takes all that is left, so a second one is rejected. */
  refundsRemainder: /^stripe$/,
  /** Once its retries are turned on, they share an idempotency key. */
  keysConfiguredRetries: /^stripe/,
  /** The class of a client names its AWS service. */
  namesAwsService: /^aws-/,
  /** `createSubscription` and `subscription` attach a subscription to a topic. */
  subscribesToTopics: /^google-cloud-pubsub$/,
} as const;
