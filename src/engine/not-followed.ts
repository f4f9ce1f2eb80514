/** Decides whether a run missed so many routes that its summary must say so. */
import type { EntryCount } from '../recognisers/index.ts';
import type { Survey } from './survey.ts';

const MANY_ROUTES = 10;
const STEP = 'If one is a webhook, pass its function directly to have it checked: app.post(path, handler).';

/** By judged file. A search that did not end has no count. */
export type EntryCounts = ReadonlyMap<string, EntryCount | undefined>;

/** The text after "Not followed:", if there is any. */
export function notFollowedIn(counts: EntryCounts, { files }: Survey): string | undefined {
  const paths = files.filter(({ context }) => context === 'server').map(({ path }) => path);
  const counted = paths.flatMap((path) => {
    const count = counts.get(path);
    return count === undefined ? [] : [{ path, ...count }];
  });
  const unfollowed = counted.flatMap(({ path, unfollowed: lines }) => lines.map((line) => `${path}:${line}`));
  const followed = counted.reduce((sum, { routes }) => sum + routes, 0);
  const [first] = unfollowed;
  if (first === undefined || unfollowed.length < Math.max(MANY_ROUTES, followed)) return undefined;
  const scope = counted.length === paths.length ? '' : ' in the checked files';
  return `${unfollowed.length} of ${followed + unfollowed.length} routes${scope} (first: ${first}). ${STEP}`;
}
