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
  const unfound: (readonly [string, Citation])[] = [];
  for (const { id, places = [] } of recorded) {
    const [today] = places.flatMap((place) => citations.findSubject(place, id, subjects)?.fingerprint ?? []);
    if (today !== undefined && today !== id) moves.set(id, today);
    const own = today === undefined && places.find((place) => citedMember(place, [id]) !== undefined && !isSupporting(place));
    if (own) unfound.push([id, own]);
  }
  // Equal code is numbered in order, so the next copy gets the fingerprint of one that is gone. That entry gets an id that names nothing.
  const claimed = new Set(moves.values());
  for (const [id, own] of unfound)
    if (claimed.has(id) || namesOtherLine(id, own, subjects, citations)) moves.set(id, hash([id, own.digest], id.length));
  const isTaken = ([id, today]: readonly [string, string]): boolean =>
    recorded.some((other) => other.id !== id && (moves.get(other.id) ?? other.id) === today);
  // An entry that has to stay can block another in turn.
  for (let blocked = [...moves].find(isTaken); blocked; blocked = [...moves].find(isTaken)) moves.delete(blocked[0]);
  return moves;
}

/** Whether the cited code is unchanged, and yet its fingerprint belongs to another line. */
function namesOtherLine(id: string, own: Citation, subjects: readonly Subject[], citations: Citations): boolean {
  const holder = subjects.find(({ fingerprint }) => fingerprint === id)?.location;
  if (holder === undefined) return false;
  const { status, path, line } = citations.resolve(own);
  return status === 'current' && (path !== holder.path || line !== holder.start.line);
}
