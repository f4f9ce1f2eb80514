/** A string or template whose purpose is known, so that a review may show it. It holds no text of the file. */
export interface KnownLiteral {
  /** Offsets, which include the quotes. */
  readonly span: readonly [start: number, end: number];
  /** 'name': of a table, column, collection, queue, event or route. 'expression': like SQL, but `#a` is a name and no comment. */
  readonly role: 'name' | 'sql' | 'expression';
}
