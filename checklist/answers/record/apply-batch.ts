/** Applies requests in order, and reports the faults of all of them at once. Nothing is written here. */
import { distance } from 'fastest-levenshtein';
import type { AnswersFile } from '../../model/review.ts';
import { InputError } from '../../../src/base/input-error.ts';
import { applyRequest, ofScope, type Change, type Context } from './apply-request.ts';
import { citeTyped } from './cited-places.ts';
import { keyOf, type Entry } from './entries.ts';
import { withKeptStates } from './kept-states.ts';
import { Numbering } from './numbering.ts';
import { resolvePlaces } from './place-requests.ts';
import { mapEntries, originOf, type Malformed, type Request } from './request.ts';
import { withReviewedState } from './reviewed-state.ts';
import { RiskLinks } from './risk-links.ts';
import type { Seen } from './seen.ts';
import { printedId } from '../../../src/base/short-id.ts';

const NEAREST_IDS = 3;

interface Applied {
  readonly entries: readonly Entry[];
  readonly changes: readonly Change[];
}

interface AppliedBatch extends Applied {
  /** The numbers that entries gave up, by `keyOf`. */
  readonly retired: ReadonlyMap<string, readonly number[]>;
  /** The saved answer that changed each entry, by `keyOf`. */
  readonly origins: ReadonlyMap<string, Seen | undefined>;
}

export function applyBatch(
  before: readonly Entry[],
  typed: readonly (Request | Malformed)[],
  context: Context,
  retired: AnswersFile['retired'],
): AppliedBatch {
  const numbering = new Numbering(before, resolvePlaces(typed, before, context), retired);
  const { requests } = numbering;
  const riskIds = knownRiskIds(before, requests, context);
  const entries = new Map(before.map((entry) => [keyOf(entry), entry]));
  const steps = mapEntries(
    requests.map((request) => ({ request })),
    ({ request }) => {
      if ('error' in request) throw request.error;
      // The confirmation of a shown entry concerns no other, so confirming all drafts takes linear time.
      const shown = request.confirm && request.shown && entries.get(keyOf(request.shown));
      const concerned = shown ? [shown] : [...entries.values()];
      const applied = applyWhole(concerned, request, riskIds, context);
      const remaining = new Set(applied.entries);
      for (const entry of concerned) if (!remaining.has(entry)) entries.delete(keyOf(entry));
      for (const entry of applied.entries) entries.set(keyOf(entry), entry);
      return { request, changes: applied.changes };
    },
  );
  const links = new RiskLinks(before, [...entries.values()], context, (entry) => numbering.labelOf(entry) ?? entry.id);
  const changes = mapEntries(steps, (step) =>
    step.changes.map((change) => ({
      ...change,
      label: numbering.labelOf(change.entry),
      notes: [
        ...(change.notes ?? []),
        ...uncoverNotes(change, links.entries),
        ...links.follow(change, step.request),
        ...numbering.notesOn(change, links.entries),
      ],
    })),
  );
  const after = numbering.numbered(withKeptStates(before, links.entries, links.decided));
  return {
    entries: withReviewedState(before, after, steps, ofScope(context)),
    changes: changes.flat(),
    retired: numbering.retiredBy(after),
    origins: new Map(steps.flatMap((step) => step.changes.map(({ entry }) => [keyOf(entry), originOf(step.request)] as const))),
  };
}

/** The batch may go on to remove the risk too. */
function uncoverNotes({ uncovers }: Change, after: readonly Entry[]): readonly string[] {
  const stays = after.some(({ section, id }) => section === 'risks' && id === uncovers);
  return stays ? [`The risk ${uncovers ?? ''} no longer covers it, but stays recorded.`] : [];
}

/** A wrong place or risk does not hide the other faults of its request. */
function applyWhole(entries: readonly Entry[], request: Request, riskIds: readonly string[], context: Context): Applied {
  const problems: string[] = [];
  const attempt = <Result>(work: () => Result): Result | undefined => {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      problems.push(error.message);
      return undefined;
    }
  };
  const places = request.places?.filter((place) => attempt(() => citeTyped(place, context)));
  const risks = request.risks?.flatMap((typed) => attempt(() => findRisk(typed, riskIds)) ?? []);
  const decidedOn = request.decidedOn ?? (request.decided && context.date);
  const checked = { ...request, ...(places && { places }), ...(risks && { risks }), ...(decidedOn && { decidedOn }) };
  const applied = attempt(() => applyRequest(entries, checked, context));
  if (applied === undefined || problems.length > 0) throw new InputError(problems.join('; '));
  const { covers, target, by, proposed, seen } = request;
  if (covers === undefined || target === undefined) return applied;
  const covered = applyRequest(
    applied.entries,
    { ids: covers, risk: target, seen, ...(by && { by }), ...(proposed && { proposed }) },
    context,
  );
  return { entries: covered.entries, changes: [...applied.changes, ...covered.changes] };
}

/** The risks that an entry can name. One that an entry already has stays valid after it is fixed. */
function knownRiskIds(before: readonly Entry[], requests: readonly (Request | Malformed)[], { review }: Context): readonly string[] {
  return [
    ...before.flatMap(({ section, id, values }) => (section === 'risks' ? id : (values.risks ?? []))),
    ...requests.flatMap((request) => ('error' in request ? request.ids : request.title === undefined ? [] : (request.target ?? []))),
    ...[...(review?.reviewerRisks ?? []), ...(review?.systemRisks ?? [])].map(({ id }) => id),
  ];
}

function findRisk(typed: string, riskIds: readonly string[]): string {
  const found = riskIds.find((id) => id === typed) ?? riskIds.find((id) => printedId(id) === typed);
  if (found !== undefined) return found;
  const nearest = [...new Set(riskIds.map(printedId))].sort((a, b) => distance(typed, a) - distance(typed, b)).slice(0, NEAREST_IDS);
  throw new InputError(`no risk has the id '${typed}'${nearest.length > 0 ? ` (the nearest: ${nearest.join(', ')})` : ''}`);
}
