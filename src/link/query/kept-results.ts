/** Memoised results of a program that outlives edits. */
import type { Program } from '../values/program.ts';
import type { Basis, Ledger } from './ledger.ts';
import { recall, traced, type Traced } from './truncation.ts';

export interface Stamp {
  basis: Basis;
  /** The latest edit after which the result was seen to be valid. */
  epoch: number;
  /** The arguments, unless the key is all of them. */
  readonly args: readonly unknown[] | undefined;
}

/** Within one text of the program a key implies the other arguments. After an edit it may not, so they are compared once. */
export function isCurrent(ledger: Ledger, stamp: Stamp, args: Stamp['args']): boolean {
  if (ledger.isOutdated(stamp.basis)) return false;
  if (stamp.epoch !== ledger.epoch && stamp.args !== undefined && !isAlike(stamp.args, args, 2)) return false;
  stamp.epoch = ledger.epoch;
  return true;
}

/** The result in the table, which is computed if it is missing or outdated. */
export function tracked<V>(ledger: Ledger, table: Map<unknown, unknown>, key: unknown, args: Stamp['args'], compute: () => V): V {
  let known = table.get(key) as (Stamp & { readonly value: Traced<V> }) | undefined;
  if (known === undefined || !isCurrent(ledger, known, args)) {
    const { value, basis } = ledger.derive(() => traced(compute));
    table.set(key, (known = { value, basis, epoch: ledger.epoch, args }));
  }
  ledger.note(known.basis);
  return recall(known.value);
}

/** A part of a result that is computed on first use. Unlike `??=`, it is computed again if an edit outdates it. */
export function lazily<V>({ ledger }: Program, compute: () => V): () => V {
  let value: V | undefined;
  let basis: Basis = 0;
  return () => {
    if (ledger === undefined) return (value ??= compute());
    if (value === undefined || ledger.isOutdated(basis)) ({ value, basis } = ledger.derive(compute));
    ledger.note(basis);
    return value;
  };
}

/** Equality of plain objects and arrays to this depth, and identity below it. */
export function isAlike(a: unknown, b: unknown, depth: number): boolean {
  if (a === b) return true;
  if (depth === 0 || !isPlain(a) || !isPlain(b)) return false;
  for (const key in a) if (!isAlike(a[key], b[key], depth - 1)) return false;
  for (const key in b) if (a[key] === undefined && b[key] !== undefined) return false;
  return true;
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && (value.constructor === Object || Array.isArray(value));
}
