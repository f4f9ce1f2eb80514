/** The problems and places that are new or reopened since the outcome was signed. */
import { groupBy } from '../../src/base/group-by.ts';
import { placeOf } from '../model/place.ts';
import type { PlaceSince, ProblemSince, Review, SinceMeeting } from '../model/review.ts';
import { placeTokens, readListed, siteToken } from './listed.ts';
import { distinctRows, findingsByPlace } from './problems.ts';

/** Undefined if the outcome does not say what was listed. */
export function sinceMeeting(review: Review, stored: string | undefined): SinceMeeting | undefined {
  const listed = readListed(stored);
  if (listed === undefined) return undefined;
  const { pageProblems = [], systemRisks = [], pageQuestions = [], guidelines } = review;
  const open = groupBy(listed.open, (token) => token);
  const answered = new Set(listed.answered);
  const markOf = (tokens: readonly string[]): Pick<PlaceSince, 'reopened'> =>
    tokens.some((token) => answered.has(token)) ? { reopened: true } : {};

  const problems = pageProblems.flatMap(({ id }): ProblemSince | [] => {
    const risk = systemRisks.find((one) => one.id === id);
    if (risk === undefined) return [];
    // Like places cannot be told apart, so all of them are named once there are more.
    const found = findingsByPlace(risk, guidelines);
    const surplus = new Set(
      [...groupBy(found.flat(), siteToken)].flatMap(([token, like]) => (like.length > (open.get(token)?.length ?? 0) ? like : [])),
    );
    // An outcome of 0.10.0 lists only one finding of each place.
    const places = found
      .filter((sites) => sites.every((site) => surplus.has(site)))
      .map((sites) => ({ at: placeOf(sites[0]), text: sites[0].what ?? sites[0].note, ...markOf(sites.map(siteToken)) }));
    return places.length > 0 ? { id, title: risk.title ?? risk.what, severity: risk.severity, places: distinctRows(places) } : [];
  });
  const places = pageQuestions.flatMap(({ guideline, question, places: asked }) =>
    asked.flatMap((place): PlaceSince | [] => {
      const unlisted = place.state === 'open' ? placeTokens(place).filter((token) => !open.has(token)) : [];
      return unlisted.length > 0 ? { id: place.id, guideline, question, at: place.at, text: place.text, ...markOf(unlisted) } : [];
    }),
  );
  return { problems, places };
}
