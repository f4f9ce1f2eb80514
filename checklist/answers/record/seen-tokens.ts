/** What a page showed of each thing that its form can answer. The saved answers carry it back to `answer --import`. */
import { guidelineOfAddedRisk } from '../../judge/entries/item-of-place.ts';
import type { Review } from '../../model/review.ts';
import { ENTRY_KEYS, storedEntries } from '../index.ts';
import { inScope } from './scope.ts';
import { SEEN_PARTS, seenIn, type Seen } from './seen.ts';
import type { Entry } from './entries.ts';
import { hash, openCitations, type Citations } from '../../citations/index.ts';
import { violations, type Schema } from '../../../src/settings/index.ts';
import { readAnswers } from '../answers-file.ts';

const HASH_DIGITS = 12;
const TEXT: Schema = { type: 'string' };
const CITATIONS: Schema = {
  type: 'array',
  items: {
    type: 'object',
    required: ['path', 'line'],
    additionalProperties: false,
    properties: { path: TEXT, line: { type: 'integer' }, endLine: { type: 'integer' }, digest: TEXT, note: TEXT },
  },
};
const SEEN: Schema = {
  type: 'object',
  required: ['section', 'ids', 'answers'],
  properties: {
    section: { enum: Object.keys(ENTRY_KEYS) },
    ids: { type: 'array', items: TEXT, minItems: 1 },
    answers: { type: 'array', items: TEXT },
    shown: { type: 'object', additionalProperties: TEXT },
    assigned: TEXT,
    cited: CITATIONS,
    sites: CITATIONS,
    part: { enum: SEEN_PARTS },
    risk: {
      type: 'object',
      required: ['reason'],
      additionalProperties: false,
      properties: { reason: TEXT, item: TEXT, guideline: { type: 'integer' } },
    },
  },
};

/** Gives the token for an id that `seenIn` takes. */
export function seenTokens(review: Review, root: string, citations: Citations = openCitations(root)): (id: string) => string {
  const seenOf = seenIn(review, entriesOf(review, root), citations);
  return (id) => {
    const text = Buffer.from(JSON.stringify(seenOf(id))).toString('base64url');
    return `${text}.${hash([id, text], HASH_DIGITS)}`;
  };
}

/** The entries as the page's meeting sees them. */
export function entriesOf({ answers, service }: Review, root: string): readonly Entry[] {
  return inScope(storedEntries((answers && readAnswers(root)) ?? { items: [] }), service);
}

/** Undefined if the token is damaged, or is that of another id. */
export function readToken(id: string, token: string): Seen | undefined {
  const [text = '', checksum] = token.split('.');
  // The browser makes the id of a risk that the chair adds, so all of those share one token.
  if (guidelineOfAddedRisk(id) !== undefined && checksum === hash(['added', text], HASH_DIGITS))
    return { section: 'risks', ids: [id], answers: [''], part: 'added' };
  if (checksum !== hash([id, text], HASH_DIGITS)) return undefined;
  try {
    const seen: unknown = JSON.parse(Buffer.from(text, 'base64url').toString());
    return violations(SEEN, seen).length === 0 ? (seen as Seen) : undefined;
  } catch {
    return undefined;
  }
}
