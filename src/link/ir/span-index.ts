import type { Span } from '../../extract/file-facts.ts';

/** Finds the items that overlap a span without scanning them all. Each node knows the extent of its half of the list. */
export class SpanIndex<Item extends { readonly span: Span }> {
  readonly #halves: readonly SpanIndex<Item>[] = [];
  readonly #items: readonly Item[] = [];
  readonly span: Span;

  /** Fastest if the items are roughly in source order. */
  constructor(items: readonly Item[]) {
    const middle = items.length >> 1;
    if (items.length <= 8) this.#items = items;
    else this.#halves = [new SpanIndex(items.slice(0, middle)), new SpanIndex(items.slice(middle))];
    const parts = [...this.#items, ...this.#halves];
    this.span = [Math.min(...parts.map(({ span }) => span[0])), Math.max(...parts.map(({ span }) => span[1]))];
  }

  /** Every item that overlaps the span, and a few neighbours, in their original order. */
  near(span: Span): readonly Item[] {
    if (span[1] < this.span[0] || span[0] > this.span[1]) return [];
    return this.#halves.length === 0 ? this.#items : this.#halves.flatMap((half) => half.near(span));
  }
}
