/** A fingerprint contains a path and code text, so a rename or a formatter changes it. An entry follows while its own lines are intact. */
import type { Citation } from '../../checklist/index.ts';
import type { Citations } from './citations.ts';
import { hash } from './digest.ts';
import type { Subject } from './subject.ts';
import { citedMember, isSupporting } from './support.ts';

interface RecordedId {
  readonly id: string;
  readonly places?: readonly Citation[] | undefined;
}

/** Today's fingerprint for each recorded one that has changed. No two entries end up with the same. */
export function followIds(
  recorded: readonly RecordedId[],
  subjects: readonly Subject[],
  citations: Citations,
): ReadonlyMap<string, string> {
  const moves = new Map<string, string>();
  for (const { id, places = [] } of recorded) {
    const [today] = places.flatMap((place) => citations.findSubject(place, id, subjects)?.fingerprint ?? []);
    if (today !== undefined && today !== id) moves.set(id, today);
    // An id that names nothing keeps the entry, as for any subject that is gone.
    if (today === undefined && passedToTwin({ id, places }, subjects, citations)) moves.set(id, hash([id, places[0]?.digest], id.length));
  }
  const isTaken = ([id, today]: readonly [string, string]): boolean =>
    recorded.some((other) => other.id !== id && (moves.get(other.id) ?? other.id) === today);
  // An entry that has to stay can block another in turn.
  for (let blocked = [...moves].find(isTaken); blocked; blocked = [...moves].find(isTaken)) moves.delete(blocked[0]);
  return moves;
}

/** Equal code in one file is told apart by a counter. If the first is no longer reported, the next one gets its fingerprint. */
function passedToTwin({ id, places = [] }: RecordedId, subjects: readonly Subject[], citations: Citations): boolean {
  const own = places.find((place) => citedMember(place, [id]) !== undefined && !isSupporting(place));
  const holder = own && subjects.find(({ fingerprint }) => fingerprint === id)?.location;
  if (own === undefined || holder === undefined) return false;
  const { status, path, line } = citations.resolve(own);
  return status === 'current' && (path !== holder.path || line !== holder.start.line);
}
