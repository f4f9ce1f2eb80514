/** Containment and order of source ranges. */
import type { Block, Span } from '../../extract/file-facts.ts';

/** Whether `inner` lies within `outer`. A span contains itself. */
export function contains(outer: Span, inner: Span): boolean {
  return outer[0] <= inner[0] && inner[1] <= outer[1];
}

/** Whether the span lies between the start of the block's first node and the end of its last. */
export function blockContains(block: Block, inner: Span): boolean {
  const [first, last] = [block[0], block.at(-1)];
  return first !== undefined && last !== undefined && contains([first.span[0], last.span[1]], inner);
}

/** A node, value or function. */
interface Spanned {
  readonly span: Span;
}

/** Whether all of `one` is written before all of `other`. */
export function isBefore(one: Spanned, other: Spanned): boolean {
  return one.span[1] <= other.span[0];
}

export function isAfter(one: Spanned, other: Spanned): boolean {
  return one.span[0] >= other.span[1];
}

/** Unlike `isBefore`, this also holds for a statement around `other`. */
export function startsBefore(one: Spanned, other: Spanned): boolean {
  return one.span[0] < other.span[0];
}

export function startsAfter(one: Spanned, other: Spanned): boolean {
  return one.span[0] > other.span[0];
}

/** The order in which calls run: `a` ends before `b` in `a(); b()`, `a().b()` and `b(a())`. */
export function endsBefore(one: Spanned, other: Spanned): boolean {
  return one.span[1] < other.span[1];
}

export function endsAfter(one: Spanned, other: Spanned): boolean {
  return one.span[1] > other.span[1];
}
