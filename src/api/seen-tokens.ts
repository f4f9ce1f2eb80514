/** What a page showed of each thing that its form can answer. The saved answers carry it back to `answer --stdin`. */
import { namesFingerprint, type Citation, type Review } from '../../checklist/index.ts';
import { ENTRY_KEYS, GUIDELINE_IDS, storedEntries, type Section, type StoredEntry } from '../answers/index.ts';
import { hash } from '../citations/index.ts';
import { violations, type Schema } from '../settings/index.ts';
import { readAnswers } from './answers-file.ts';
import { openCitations } from './citations.ts';
import { askedPlaces, citePlace, currentId, riskDefaults, type RiskDefaults } from './page-places.ts';

export interface Seen {
  readonly section: Section;
  /** A place has its members too. */
  readonly ids: readonly [string, ...string[]];
  /** For each id, `hashOfAnswer` at that time. */
  readonly answers: readonly string[];
  /** Of a place: the code of each id. */
  readonly cited?: readonly Citation[];
  readonly risk?: RiskDefaults;
}

const HASH_DIGITS = 12;
const TEXT: Schema = { type: 'string' };
const SEEN: Schema = {
  type: 'object',
  required: ['section', 'ids', 'answers'],
  properties: {
    section: { enum: Object.keys(ENTRY_KEYS) },
    ids: { type: 'array', items: TEXT, minItems: 1 },
    answers: { type: 'array', items: TEXT },
    cited: {
      type: 'array',
      items: {
        type: 'object',
        required: ['path', 'line'],
        additionalProperties: false,
        properties: { path: TEXT, line: { type: 'integer' }, digest: TEXT },
      },
    },
    risk: { type: 'object', required: ['reason'], additionalProperties: false, properties: { reason: TEXT, item: TEXT } },
  },
};

/** Gives the token for the id of a place, a guideline (`G4`), a risk or `meeting`. */
export function seenTokens(review: Review, root: string): (id: string) => string {
  const citations = openCitations(root);
  const entries = storedEntries((review.answers && readAnswers(root)) ?? { items: [] });
  const places = new Map(askedPlaces(review).map((place) => [place.id, place]));
  return (id) => {
    const place = places.get(id);
    const { section, ids } = place ? { section: 'hotspots' as const, ids: place.ids } : subjectOf(id, review);
    const seen: Seen = {
      section,
      ids,
      answers: ids.map((one) => hashOfAnswer(storedAnswer(section, one, entries, review), entries)),
      ...(place && { cited: citePlace(ids, review, citations), risk: riskDefaults(id, review) }),
    };
    const text = Buffer.from(JSON.stringify(seen)).toString('base64url');
    return `${text}.${hash([id, text], HASH_DIGITS)}`;
  };
}

/** Undefined if the token is damaged, or is that of another id. */
export function readToken(id: string, token: string): Seen | undefined {
  const [text = '', checksum] = token.split('.');
  if (checksum !== hash([id, text], HASH_DIGITS)) return undefined;
  try {
    const seen: unknown = JSON.parse(Buffer.from(text, 'base64url').toString());
    return violations(SEEN, seen).length === 0 ? (seen as Seen) : undefined;
  } catch {
    return undefined;
  }
}

function subjectOf(id: string, { reviewerRisks, hotspotAnswers }: Review): Pick<Seen, 'section' | 'ids'> {
  if (id === 'meeting') return { section: 'conclusion', ids: [id] };
  if (GUIDELINE_IDS.includes(id)) return { section: 'guidelines', ids: [id] };
  const origin = reviewerRisks?.find((risk) => risk.id === id)?.origin;
  if (origin === undefined) return { section: 'triage', ids: [id] };
  if (origin !== 'hotspot') return { section: origin === 'risk' ? 'risks' : 'answers', ids: [id] };
  return { section: 'hotspots', ids: [hotspotAnswers?.find(({ fingerprint }) => namesFingerprint(id, fingerprint))?.fingerprint ?? id] };
}

export function storedAnswer(section: Section, id: string, entries: readonly StoredEntry[], review: Review): StoredEntry | undefined {
  return entries.find((entry) => entry.section === section && entry.covers.some((one) => currentId(one, review) === id));
}

/** Changes with what the entry or its risk says, and with who said it. */
export function hashOfAnswer(entry: StoredEntry | undefined, entries: readonly StoredEntry[]): string {
  if (entry === undefined) return '';
  const risk = entries.find(({ section, id }) => section === 'risks' && id === entry.values.risk);
  const said = [entry, risk].map((one) => ({ ...one?.values, places: undefined, also: undefined, number: undefined }));
  return hash(said, HASH_DIGITS);
}
