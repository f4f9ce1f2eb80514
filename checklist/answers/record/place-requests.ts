/** Rewrites the requests that name a place of the page, by its id or its line, as requests about entries. */
import path from 'node:path';
import { namesFingerprint } from '../../../src/base/short-id.ts';
import type { Review } from '../../model/review.ts';
import { formatPlace, unusedId } from '../index.ts';
import { answerableCode, askedPlaces, currentId, followTypedId, riskDefaults, type RiskDefaults } from './page-places.ts';
import { InputError } from '../../../src/base/input-error.ts';
import type { Context } from './apply-request.ts';
import { parseTyped, type CodeBase } from './cited-places.ts';
import { coveredProblems, type CoveredProblem } from './covered-problems.ts';
import { recordedIds, type Entry } from './entries.ts';
import { findAtLine } from './line-ids.ts';
import { originOf, type Malformed, type Request } from './request.ts';
import { hasConfirmedOutcome } from './risk-outcome.ts';
import { findHotspot, hasChosenId, isLine, ownPlaces, type Subject } from './subjects.ts';

export function resolvePlaces(
  requests: readonly (Request | Malformed)[],
  entries: readonly Entry[],
  code: Context,
): readonly (Request | Malformed)[] {
  const { review } = code;
  if (review === undefined) return requests;
  const taken = new Set([...entries.map(({ id }) => id), ...requests.flatMap(({ ids }) => ids)]);
  const answered = requests.flatMap((one) =>
    'error' in one || (one.answer ?? one.dismissed ?? one.title ?? one.risk) === undefined ? [] : one.ids,
  );
  return requests.map((request) => {
    if ('error' in request || request.shown || request.seen?.section === 'risks') return request;
    try {
      const { seen, title } = request;
      const isOwn = (typed: string): boolean => entries.some((entry) => hasChosenId(entry) && entry.id === typed);
      const ids = request.ids.map((typed) => (isOwn(typed) || title !== undefined ? typed : followTypedId(typed, review)));
      const named = seen
        ? [seen]
        : ids.map((typed) =>
            isOwn(typed)
              ? undefined
              : (groupNamed(typed, request, answered, code) ?? withoutMembers(placeNamed(typed, request, review, code), answered)),
          );
      const qualified = ids.flatMap((typed, index) => named[index]?.ids.map((id) => `${named[index]?.section ?? ''}/${id}`) ?? typed);
      const [first] = named;
      if (title === undefined || first === undefined || named.includes(undefined)) return seen ? request : { ...request, ids: qualified };
      const earlier =
        entries.find((entry) => entry.section === 'risks' && entry.id === request.corrects) ?? coveringRisk(first, title, entries, review);
      const id = earlier?.id ?? unusedId(title, taken);
      taken.add(id);
      const own = seen ? [] : named.flatMap((one) => one?.ids.flatMap((member) => ownPlaces(one.section, member, review)) ?? []);
      const covered = coveredProblems(
        named.flatMap((one) => one ?? []),
        review,
      );
      // Raising the same risk again confirms it, unless the code has changed since the page was made.
      return {
        ...(earlier && !request.proposed
          ? { ...request, confirm: request.notes === undefined && request.places === undefined }
          : withDefaults(request, seen?.risk ?? riskDefaults(first.ids[0], review), covered)),
        ids: [id],
        ...((!earlier || request.proposed) && {
          places: [...own.map((place) => path.join(code.root, formatPlace(place))), ...(request.places ?? [])],
        }),
        covers: qualified,
      };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return { error, ids: [], origin: originOf(request) };
    }
  });
}

/** The open places of the group with this id, without those that the batch answers by their own. A service's page may have groups of its own. */
function groupNamed(typed: string, request: Request, answered: readonly string[], { review, serviceReview }: Context): Subject | undefined {
  const groups = [serviceReview, review].flatMap((one) => one?.pageQuestions ?? []).flatMap((question) => question.groups ?? []);
  const group = groups.find(({ id }) => namesFingerprint(typed, id));
  if (group === undefined) return undefined;
  if ((request.answer ?? request.dismissed ?? request.title ?? request.risk ?? request.duplicateOf) === undefined)
    throw new InputError(`${typed} is a group of hotspots, which takes only a new answer. To change an answer, name one of its hotspots`);
  const [first, ...others] = askedPlaces(review)
    .flatMap(({ id, ids, state }) => (state === 'open' && group.places.includes(id) ? ids : []))
    .filter((id) => !answered.some((one) => namesFingerprint(one, id)));
  if (first === undefined) throw new InputError(`the group ${typed} has no open hotspot. To change an answer, name its hotspot`);
  return { section: 'hotspots', ids: [first, ...others] };
}

function placeNamed(typed: string, request: Request, review: Review, code: CodeBase): Subject | undefined {
  const whole = (id: string): Subject => ({ section: 'hotspots', ids: askedPlaces(review).find((place) => place.id === id)?.ids ?? [id] });
  if (isLine(typed)) {
    const { section, id } = findAtLine(parseTyped(typed, code), request, review);
    return section === 'hotspots' ? whole(id) : { section, ids: [id] };
  }
  const [id, ...others] = [...answerableCode(review).keys()].filter((one) => namesFingerprint(typed, one));
  if (id === undefined || others.length > 0) return undefined;
  if (request.title !== undefined) return whole(id);
  // A finding that shares the fingerprint takes the dismissal.
  if (request.dismissed !== undefined) return review.findings.some(({ fingerprint }) => fingerprint === id) ? undefined : whole(id);
  // With the other flags, a hotspot's id names that hotspot alone.
  return findHotspot(id, review) || (request.answer ?? request.risk) === undefined ? undefined : whole(id);
}

/** A member that the batch answers by its own id does not also take the answer of its place. */
function withoutMembers(place: Subject | undefined, answered: readonly string[]): Subject | undefined {
  if (place === undefined) return undefined;
  const [id, ...members] = place.ids;
  return { ...place, ids: [id, ...members.filter((member) => !answered.some((typed) => namesFingerprint(typed, member)))] };
}

/** The open risk with this title that already covers the place. */
function coveringRisk({ section, ids }: Subject, title: string, entries: readonly Entry[], review: Review): Entry | undefined {
  const cover = entries.find((entry) => entry.section === section && recordedIds(entry).some((id) => ids.includes(currentId(id, review))));
  return entries.find(({ id, values }) => id === cover?.values.risk && values.title === title && !hasConfirmedOutcome(values));
}

/** The risk takes the place of what it covers in the open work, so by default it ranks no lower. */
function withDefaults(request: Request, { guideline, ...defaults }: RiskDefaults, covered: readonly CoveredProblem[]): Request {
  const [worst] = covered;
  const severity = worst?.severity ?? 'medium';
  const notes = [
    ...covered.map(({ note }) => note),
    request.severity === undefined &&
      `Its severity is ${severity}${worst ? ", like the problem's" : ' by default'}; --severity changes it.`,
    request.reason === undefined &&
      !worst &&
      'No reason was given, so the record quotes the question that lists this hotspot; --reason replaces that.',
  ].filter((note) => note !== false);
  return {
    severity,
    ...(worst?.isAboutMoney && { stakes: 'money' }),
    ...defaults,
    ...(guideline !== undefined && request.item === undefined && { guideline }),
    ...request,
    notes: [...(request.notes ?? []), ...notes],
  };
}
