/** What a remote call does to its resource. 'send': a message or request that the receiver acts on each time. */
export type SideEffectOperation = 'read' | 'overwrite' | 'increment' | 'insert' | 'delete' | 'send' | 'unknown';

/** What makes the resource reject a write that is late or repeated. */
export type WriteGuard =
  | 'none'
  /** The filter requires a value that the write changes: `SET version = 2 WHERE version = 1`. */
  | 'version'
  /** The filter tests a state, an owner or a range. It can reject a late write, but may match a repeated one. */
  | 'condition'
  /** A fencing token, or a precondition such as `If-Match`. */
  | 'token'
  | 'unique-key'
  | 'idempotency-key'
  /** Its transaction locks rows or is serializable. */
  | 'row-lock'
  | 'unknown';

/** How advice can spell a write's guard: as the `Idempotency-Key` header, the `idempotencyKey` option, or in a database's language. */
export type WriteSyntax = 'keyHeader' | 'keyOption' | 'invoice' | 'postgres' | 'sql' | 'mongodb';

/** The language of a store's requests. */
export type StoreSyntax = 'sql' | 'mongodb' | 'redis' | 'other';
