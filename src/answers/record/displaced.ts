/** A fingerprint can pass to equal code in the same file. An entry for that code must not overwrite the one that is stored under it. */
import type { FileEntry, Review } from '../../../checklist/index.ts';
import { citedFor, citedMember, followIds } from '../../citations/index.ts';
import type { Context } from './apply-request.ts';
import { entryOf, recordedIds, type Entry } from './entries.ts';
import { answerableCode, currentId } from './page-places.ts';

interface Refiled {
  /** In their given order. */
  readonly entries: readonly Entry[];
  readonly context: Context;
}

/** Gives today's id to each entry whose stored id now names other code. The returned context takes such an id for that code. */
export function refileDisplaced(entries: readonly Entry[], context: Context): Refiled {
  const { review, serviceReview, citations } = context;
  if (review === undefined) return { entries, context };
  const subjects = [...answerableCode(review).values(), ...review.findings];
  const passedOn = new Set(subjects.map(({ fingerprint }) => fingerprint).filter((id) => currentId(id, review) !== id));
  if (passedOn.size === 0) return { entries, context };
  // The review may be older than the file, so the entries are followed again.
  const recorded = entries.flatMap((entry) => recordedIds(entry).map((id) => ({ id, places: entry.values.places })));
  const moves = new Map([...followIds(recorded, subjects, citations)].filter(([id]) => passedOn.has(id)));
  return {
    entries: entries.map((entry) => (recordedIds(entry).some((id) => moves.has(id)) ? moved(entry, moves) : entry)),
    context: { ...context, review: withoutMoves(review, passedOn), serviceReview: serviceReview && withoutMoves(serviceReview, passedOn) },
  };
}

function moved(entry: Entry, moves: ReadonlyMap<string, string>): Entry {
  const { section, id, values } = entry;
  const today = (one: string): string => moves.get(one) ?? one;
  const places = values.places?.map((place) => {
    const member = citedMember(place, recordedIds(entry));
    return member === undefined ? place : citedFor(place, today(member));
  });
  return entryOf(section, today(id), { ...values, also: values.also?.map(today), places });
}

function withoutMoves(review: Review, from: ReadonlySet<string>): Review {
  const without = <Stored extends Pick<FileEntry, 'recordedIds'>>(stored: readonly Stored[] = []): readonly Stored[] =>
    stored.map((entry) => ({
      ...entry,
      recordedIds: Object.fromEntries(Object.entries(entry.recordedIds ?? {}).filter(([, id]) => !from.has(id))),
    }));
  return { ...review, hotspotAnswers: without(review.hotspotAnswers), triage: without(review.triage) };
}
