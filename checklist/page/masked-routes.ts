/** Hides the tokens of routes in every text of a review. The analysis needs them whole, to join callers and routes. */
import { routeTokens, withoutTokens } from '../../src/base/route-tokens.ts';
import type { Evidence, Review } from '../model/review.ts';
import type { Reviewed } from '../scope/reviewed.ts';
import { siteToken } from './listed.ts';

export function withMaskedRoutes(review: Review, { allServices }: Reviewed): Review {
  const routes = [
    ...allServices.flatMap(({ entries }) =>
      entries.map(({ paths, ownPaths, location }) => ({ name: [...paths, ...ownPaths].join(' '), at: location })),
    ),
    ...review.entries,
  ];
  // The path of a file is printed in any case, and links need it.
  const found = routes.flatMap(({ name, at }) => routeTokens(name).filter((token) => !at.path.includes(token)));
  const tokens = [...new Set(found)].sort((a, b) => b.length - a.length);
  return tokens.length === 0 ? review : (masked(review, tokens) as Review);
}

/** What holds no token stays the same object. */
function masked(value: unknown, tokens: readonly string[]): unknown {
  if (typeof value === 'string') return withoutTokens(value, tokens);
  if (typeof value !== 'object' || value === null) return value;
  const before: readonly (readonly [string, unknown])[] = Object.entries(value);
  const after = before.map(([key, member]) => [key, masked(member, tokens)] as const);
  if (after.every(([, member], index) => member === before[index]?.[1])) return value;
  if (Array.isArray(value)) return after.map(([, member]) => member);
  return { ...Object.fromEntries(after), ...(isKnownByWords(value) && { listedAs: siteToken(value) }) };
}

function isKnownByWords(value: object): value is Evidence {
  return 'verdict' in value && 'risk' in value && 'note' in value && !('fingerprint' in value);
}
