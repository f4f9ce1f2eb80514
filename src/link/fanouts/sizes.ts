import type { Unknown } from '../program-facts.ts';

/** What is known of the number of elements. */
export type Size =
  /** `answer`: the bound is that of one answer, and says nothing of how many are asked for. */
  | { readonly kind: 'bounded'; readonly by: string; readonly answer?: true }
  /** `why` in words: `callers make ids as long as they like`. `unseen`: nothing bounds it, and nothing shows that it is long. `page`: one answer of a peer, long as it is. `requested`: its name in a request. */
  | { readonly kind: 'unbounded'; readonly why: string; readonly unseen?: true; readonly page?: true; readonly requested?: string }
  | Unknown;

export const bounded = (by: string): Size => ({ kind: 'bounded', by });
export const unbounded = (why: string): Extract<Size, { kind: 'unbounded' }> => ({ kind: 'unbounded', why });
export const perhapsLong = (why: string): Size => ({ kind: 'unbounded', why, unseen: true });
export const unknownSize = (reason: string): Size => ({ kind: 'unknown', reason });

export const ofOneAnswer = (size: Size): Size => (size.kind === 'bounded' ? { ...size, answer: true } : size);

/** As large as the largest of them. */
export function either(sizes: readonly Size[]): Size {
  return sizes.find((size) => isSeenLong(size) && !isPage(size)) ?? sizes.find(isSeenLong) ?? sizes.find(({ kind }) => kind === 'unbounded') ?? sizes.find(({ kind }) => kind === 'unknown') ?? sizes[0] ?? unknownSize('where the collection comes from');
}

export function isSeenLong(size: Size): boolean {
  return size.kind === 'unbounded' && size.unseen !== true;
}

export function isPage(size: Size): boolean {
  return size.kind === 'unbounded' && size.page === true;
}
