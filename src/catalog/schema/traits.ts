/** Behaviour that only some libraries have. An entry that omits a trait is not known to have it. */
export interface Traits {
  /** The library maintains `updatedAt` automatically. */
  readonly setsTimestamps?: true;
  /** The library increments a version column with every update. */
  readonly raisesVersion?: true;
  /** After a conflict under WATCH, `exec()` returns null and does not throw. */
  readonly execGivesNull?: true;
  /** `save()` may send a change to an array as an atomic operator. */
  readonly savesArrayChanges?: true;
  /** Models and documents get the project's methods from the schema in `model(name, schema)`. */
  readonly hasSchemaMethods?: true;
  /** A query's `populate('field')` puts a document of another model in that field. */
  readonly populatesDocuments?: true;
  /** A document has its id as soon as it is constructed, before any write. */
  readonly constructsWithId?: true;
  /** An insert writes the id that it generates into the given object, unless the call or the client has the option `unless`. */
  readonly writesIdBack?: { readonly field: string; readonly unless: string };
  /** A Prisma schema declares its database and every unique key. */
  readonly hasPrismaSchema?: true;
  /** A refund without an amount refunds the whole remaining balance, so a repeated refund is rejected. */
  readonly refundsRemainder?: true;
  /** Once retries are enabled, all attempts share an idempotency key. */
  readonly keysConfiguredRetries?: true;
  /** The library keeps its data in another product, which the client's class or arguments name. */
  readonly wrapsStore?: true;
  /** The class of a client names its AWS service. */
  readonly namesAwsService?: true;
  /** A connection that its server accepts has the type of its client, so that type alone does not show a dependency. */
  readonly acceptsConnections?: true;
  /** `createSubscription` and `subscription` attach a subscription to a topic. */
  readonly subscribesToTopics?: true;
  /** Calls only buffer data or write it to a socket, so awaiting one does not confirm delivery. */
  readonly buffersCalls?: true;
  /** Queries are mutated in place and awaited later: `query.update(row); await query`. */
  readonly hasMutableBuilders?: true;
  /** Despite `failureIn`, the promise-based variants may reject on an error status. */
  readonly mayRejectStatus?: true;
  /** The timeouts of a global undici dispatcher apply to the library's requests. Other users of `fetch` may bring their own dispatcher. */
  readonly usesGlobalDispatcher?: true;
}
