/** Names a few dependencies, services or places in a row, and counts the rest. */
import { shortestEnding } from '../model/path-endings.ts';
import { hostCalledBy } from '../judge/dependencies/split-by-caller.ts';
import type { Place, Review } from '../model/review.ts';

const MAX_NAMED = 3;
const LIST = new Intl.ListFormat('en-GB');

/** `Redis, Stripe, orders and 2 more`. One more is named too. */
export function someOf(names: readonly string[], limit: number = MAX_NAMED): string {
  const distinct = [...new Set(names)].map((name) => name.replace(hostCalledBy(''), 'the host called by '));
  const more = distinct.length > limit + 1 ? [`${distinct.length - limit} more`] : [];
  // In "the host called by a.js and Redis", the second name would read as another caller. A count after the file prevents that.
  const endsInCaller = (name: string): number => Number(name.includes('the host called by ') && !name.endsWith(')'));
  const shown = (more.length > 0 ? distinct.slice(0, limit) : distinct).toSorted((a, b) => endsInCaller(a) - endsInCaller(b));
  return LIST.format([...shown, ...more]);
}

export type PlaceNamer = (places: readonly Place[]) => string;

/** Gives `worker.ts:22 and 2 more`, with as much of the path as tells the file from the others that the review cites. */
export function placeNamer({ guidelines, pageQuestions }: Review): PlaceNamer {
  const cited = [
    ...guidelines.flatMap(({ items }) => items.flatMap(({ evidence }) => evidence)),
    ...pageQuestions.flatMap(({ places }) => places.map(({ at }) => at)),
  ];
  const paths = [...new Set(cited.map(({ path }) => path))];
  return (places) => {
    const [first] = places;
    const others = new Set(places.map(({ path, line }) => `${path}:${line}`)).size - 1;
    return first === undefined ? '' : `${shortestEnding(first.path, paths)}:${first.line}${others > 0 ? ` and ${others} more` : ''}`;
  };
}
