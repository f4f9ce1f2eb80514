/** What a page showed of each thing that its form can answer. The saved answers carry it back to `answer --stdin`. */
import type { Citation, Review } from '../../checklist/index.ts';
import { InputError } from '../base/input-error.ts';
import { hash, type Citations, type Subject } from '../citations/index.ts';
import { openCitations } from './citations.ts';
import { answerableCode, askedPlaces } from './page-places.ts';

interface Seen {
  /** Hashes of the stored answers. */
  readonly answers: readonly string[];
  readonly place?: {
    readonly members: readonly string[];
    readonly cited: readonly Citation[];
  };
}

/** Gives the token for the id of a place, a guideline (`G4`), a risk or `meeting`. */
export function seenTokens(review: Review, root: string): (id: string) => string {
  const citations = openCitations(root);
  const places = new Map(askedPlaces(review).map((place) => [place.id, place]));
  return (id) => {
    const place = places.get(id);
    const cited = (place?.ids ?? []).flatMap((one) => answerableCode(review).get(one) ?? []).map((code) => cite(code, citations));
    const seen: Seen = { answers: [hash(place?.note ?? '')], ...(place && { place: { members: place.members ?? [], cited } }) };
    return Buffer.from(JSON.stringify(seen)).toString('base64url');
  };
}

/** A place that has no code to digest is cited by its line. */
function cite(subject: Subject, citations: Citations): Citation {
  const line = { path: subject.location.path, line: subject.location.start.line };
  try {
    return citations.cite(line, subject);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return line;
  }
}
