/** Why the code was not checked against a guideline, and how to change that. It reads only the review. */
import type { BlindSpot, GuidelineReview, Review } from '../model/review.ts';
import { stepFor } from '../model/blind-spot-step.ts';
import type { Said } from './against.ts';
import { someOf } from './naming.ts';
import { NO_REMOTE_CALL } from './opening.ts';

const MAX_NAMED = 2;
const STOPPED = 'A fault stopped a part of the analysis';
/** "Trade-offs are explicit" is about documents, and needs no code. */
const NEEDS_NO_CODE = 10;

/** Undefined if entry points were traced, and each package that bears on the guideline was followed. */
export function whyUnchecked({ number, items }: GuidelineReview, review: Review): Said | undefined {
  if (number === NEEDS_NO_CODE) return undefined;
  const { blindSpots } = review;
  const hasFault = blindSpots.some(({ kind, path }) => kind === 'internal fault' && path === '.');
  if (hasFault) return { brief: STOPPED, text: STOPPED };
  const bearing = blindSpots.filter(
    ({ guidelines, blocks }) => guidelines?.includes(number) ?? items.some(({ id }) => blocks.includes(id)),
  );
  const hiding = bearing.filter((spot) => unfollowedName(spot, review) !== undefined);
  const names = hiding.flatMap((spot) => unfollowedName(spot, review) ?? []);
  const brief = names.length > 0 ? `Not followed: ${someOf(names, MAX_NAMED)}` : untraced(review);
  if (brief === undefined) return undefined;
  const step = (names.length > 0 ? hiding : blindSpots).map(stepFor).find(Boolean);
  return { brief, text: step === undefined ? brief : `${brief}. ${step.replaceAll('`', '')}` };
}

/** The first clause of the page's opening. Routes that were traced, in code without any remote call, leave nothing unchecked. */
function untraced({ nothingFound, services }: Review): string | undefined {
  const hasOnlyLocalRoutes = nothingFound === NO_REMOTE_CALL && services.some(({ entryPoints }) => entryPoints.length > 0);
  return hasOnlyLocalRoutes ? undefined : nothingFound?.split(/[,:]/)[0];
}

/** The package, or the peer of a client whose calls were not found, unless other calls to that peer were. */
function unfollowedName(spot: BlindSpot, { serviceDependencies }: Review): string | undefined {
  if (spot.kind !== 'untraced client') return spot.package;
  const peer = serviceDependencies.find(({ at }) => at.some(({ path, line }) => path === spot.path && line === spot.line))?.peer;
  return serviceDependencies.some((one) => one.peer === peer && one.calls > 0) ? undefined : peer;
}
