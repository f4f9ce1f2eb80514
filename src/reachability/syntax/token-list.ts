import type { Span } from '../../extract/index.ts';
import type { Token } from './tokenise.ts';

/** The tokens of code, without comments. Every position is an index in this list, and may be out of range. */
export class TokenList {
  readonly #tokens: readonly Token[];
  readonly #partners = new Map<number, number>();

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens.filter(({ kind }) => kind !== 'comment');
    const open: number[] = [];
    this.#tokens.forEach(({ value }, at) => {
      if (value === '{') open.push(at);
      const opening = value === '}' ? open.pop() : undefined;
      if (opening !== undefined) this.#partners.set(opening, at).set(at, opening);
    });
  }

  value(at: number): string {
    return this.#tokens[at]?.value ?? '';
  }

  kind(at: number): Token['kind'] | undefined {
    return this.#tokens[at]?.kind;
  }

  /** Both ends are included, as in `span`. */
  values(first: number, last: number): readonly string[] {
    return this.#tokens.slice(first, last + 1).map(({ value }) => value);
  }

  span(first: number, last = first): Span {
    return [this.#tokens[first]?.start ?? 0, this.#tokens[last]?.end ?? 0];
  }

  /** The other brace of a pair. */
  partner(at: number): number | undefined {
    return this.#partners.get(at);
  }

  /** The `}` for a `{` at this position. */
  closing(at: number): number | undefined {
    return this.value(at) === '{' ? this.partner(at) : undefined;
  }

  positionsOf(word: string): readonly number[] {
    const positions: number[] = [];
    this.#tokens.forEach(({ kind, value }, at) => {
      if (kind === 'word' && value === word) positions.push(at);
    });
    return positions;
  }

  /** Leaves out members and keys of that name, such as `report.export` and `{ export: true }`. */
  keywords(word: string): readonly number[] {
    return this.positionsOf(word).filter((at) => !this.isDot(at - 1) && this.value(at + 1) !== ':');
  }

  isDot(at: number): boolean {
    return this.value(at) === '.' || this.value(at) === '?.';
  }
}
