/** Behaviour that only some libraries have. An entry that omits a trait is not known to have it. */
export interface Traits {
  /** It maintains `updatedAt` itself. */
  readonly setsTimestamps?: true;
  /** It raises a version column with every update. */
  readonly raisesVersion?: true;
  /** After a conflict under WATCH, `exec()` gives null and does not throw. */
  readonly execGivesNull?: true;
  /** `save()` may send a change to an array as an atomic operator. */
  readonly savesArrayChanges?: true;
  /** Models and documents get the project's methods from the schema in `model(name, schema)`. */
  readonly hasSchemaMethods?: true;
  /** A Prisma schema declares its database and every unique key. */
  readonly hasPrismaSchema?: true;
  /** A refund without an amount takes all that is left, so a second one is rejected. */
  readonly refundsRemainder?: true;
  /** Once its retries are turned on, they share an idempotency key. */
  readonly keysConfiguredRetries?: true;
  /** It keeps its data in another product, which its class or its arguments name. */
  readonly wrapsStore?: true;
  /** The class of a client names its AWS service. */
  readonly namesAwsService?: true;
  /** `createSubscription` and `subscription` attach a subscription to a topic. */
  readonly subscribesToTopics?: true;
  /** Its calls buffer or write to a socket, so awaiting one proves nothing. */
  readonly buffersCalls?: true;
  /** Its queries are changed in place and awaited later: `query.update(row); await query`. */
  readonly hasMutableBuilders?: true;
  /** Despite `failureIn`, its promise-based variants may reject on an error status. */
  readonly mayRejectStatus?: true;
  /** A global undici dispatcher ended its requests. Other users of `fetch` may bring their own dispatcher. */
  readonly usesGlobalDispatcher?: true;
}
