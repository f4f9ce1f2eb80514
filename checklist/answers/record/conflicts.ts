/** Words a saved answer that was not recorded, beside the answer that it contradicts and whoever gave that. */
import type { Signature } from '../../model/page-record.ts';
import { formatPlace, type EntryValues } from '../index.ts';
import type { Authors } from './authored-parts.ts';
import { entryOf, type Entry } from './entries.ts';
import { isAsShown } from './merged-fields.ts';
import { takesBack, type SavedAnswer } from './request.ts';
import { describe, SAID_KEYS } from './said.ts';
import type { Seen } from './seen.ts';

export interface Conflict {
  readonly id: string;
  readonly place?: string;
  /** Empty if the answer is refused whatever the record says. */
  readonly stored: string;
  readonly saved: string;
  /** How to record the saved answer after all. */
  readonly advice: string;
}

type Said = Omit<SavedAnswer, 'ids' | 'seen'>;

/** What stands in an answer's way. */
interface Rival {
  /** The whole entry of the answer's subject. */
  readonly entry: Entry | undefined;
  /** The entry, or the part of one, that stays. */
  readonly kept: Entry | undefined;
  /** Whoever left the subject as it is, if an import noted that. */
  readonly writer: Signature | undefined;
}

/** `stored` is left empty. `seen` is undefined for an answer whose token is damaged. */
export function refusalOf(id: string, answer: Said, seen: Seen | undefined, advice: string): Conflict {
  const [place] = seen?.cited ?? seen?.sites ?? [];
  const saved = takesBack(answer) ? withdrawal(answer) : describe(answer, seen?.section);
  return { id, ...(place && { place: formatPlace(place) }), stored: '', saved, advice };
}

const withdrawal = ({ by, on }: Signature): string => ['withdrawn', by && `by ${by}`, on && `on ${on}`].filter(Boolean).join(', ');

/** The parts that the page did not show: `owner "ops", by Ann, on 2027-01-08`. */
export function keptWords(answer: SavedAnswer, { entry, kept, writer = {} }: Rival, authors: Authors): string {
  const { answers, sites, shown = {} } = answer.seen;
  if (kept === undefined) return answers.some(Boolean) ? withdrawal(writer) : 'nothing';
  const { by, on } = entry?.values ?? {};
  const parts = authors.partsOf(entryOf(kept.section, kept.id, { by, on, places: sites, ...kept.values }));
  const isNews = (said: EntryValues): boolean => SAID_KEYS.some((key) => said[key] !== undefined && !isAsShown(answer, key, said));
  const news = parts.filter(({ said }) => isNews(said));
  const hasLostPart = Object.keys(shown).some((key) => !parts.some(({ said }) => key in said));
  if (news.length === 0 && hasLostPart) return withdrawal(writer);
  const words = (news.length > 0 ? news : parts).map(({ said, by: author = '', on: date = '' }) =>
    describe({ ...said, by: author, on: date }, kept.section),
  );
  return [...new Set(words)].join('; ');
}
