import { sourcesOf } from '../../link/dataflow/index.ts';
import { ALIAS, type Edges, type FileUnit, type Span, type Value, type ValueId } from '../../link/ir/index.ts';
import type { KnownLiteral } from '../../link/program-facts.ts';

export interface WrittenString {
  readonly span: Span;
  /** With `?` for each interpolation. */
  readonly text: string;
}

/** The strings and templates that the values may be, or that they reach along `edges`, in source order. */
export function stringsAt(unit: FileUnit, ids: readonly ValueId[], edges: Edges = []): readonly WrittenString[] {
  return sourcesOf(unit, ids, {
    edges: [...ALIAS, ...edges],
    barrier: (value) => value.kind === 'binary' && value.operator !== '+',
  }).values.flatMap(writtenString);
}

export function writtenString(value: Value): readonly WrittenString[] {
  if (value.kind === 'template') return [{ span: value.span, text: value.quasis.join('?') }];
  return value.kind === 'constant' && typeof value.value === 'string' ? [{ span: value.span, text: value.value }] : [];
}

export const asName = ({ span }: WrittenString): KnownLiteral => ({ span, role: 'name' });
