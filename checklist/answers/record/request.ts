/** What the user asks to record. Flags, JSON and prompts all produce a `Request`. */
import { EntryFaults, type EntryFault } from '../entry-faults.ts';
import { InputError } from '../../../src/base/input-error.ts';
import { TITLED_SECTIONS, type EntryValues, type Section, type TitledSection } from '../index.ts';
import type { Entry as StoredEntry } from './entries.ts';
import type { Seen } from './seen.ts';

export interface Request extends Omit<EntryValues, 'places' | 'also'> {
  /** Empty for a new entry that takes its id from its title. */
  readonly ids: readonly string[];
  /** Of a request with a title: the id of the entry that it adds or changes. */
  readonly target?: string;
  /** Set where a key such as `scope` or `guideline` gave the id. */
  readonly section?: Section;
  /** As typed: `src/db.ts:40`, or `src/db.ts:40 sets no timeout`. */
  readonly places?: readonly string[];
  /** As typed, by their recorded or their current lines. */
  readonly removePlaces?: readonly string[];
  /** As typed: `OLD=NEW`. */
  readonly movePlaces?: readonly string[];
  /** Cites today's code as `confirm` does, but confirms no draft or outcome. */
  readonly rechecked?: boolean;
  readonly reopen?: boolean;
  readonly confirm?: boolean;
  readonly remove?: boolean;
  /** The entry that the user was shown. The request is refused if the file no longer has it in that form. */
  readonly shown?: StoredEntry | undefined;
  /** Of an answer that was saved from the HTML page: its subject, and the code that it is about. */
  readonly seen?: Seen | undefined;
  /** Of a request that follows from a saved answer to another subject: the `seen` of that answer. */
  readonly origin?: Seen | undefined;
  /** Of a risk: the ids of the places that it also covers. */
  readonly covers?: readonly string[];
  /** Of a risk at a place: the id of the risk that was raised there, which takes these values. */
  readonly corrects?: string;
  /** To print with the result. */
  readonly notes?: readonly string[];
}

/** An empty text clears its key, and `remove` takes back the recorded answer that the page showed. */
export interface SavedAnswer extends Request {
  readonly seen: Seen;
  /** It takes back what an earlier file of this chair said. */
  readonly withdrawn?: boolean;
  /** Of a risk that the chair added, as typed. */
  readonly location?: string;
  /** After "Keep mine": `hashOfAnswer` of each entry on its subject that it may replace, and the time of the first file that said so. */
  readonly replaces?: { readonly states: readonly string[]; readonly since: string };
}

export function takesBack({ withdrawn, remove }: Pick<SavedAnswer, 'withdrawn' | 'remove'>): boolean {
  return withdrawn === true || remove === true;
}

/** An entry of a batch that is no valid request. It is reported together with the faults of the others. */
export interface Malformed {
  readonly error: InputError;
  /** Its id, which a decision of the same batch may name. */
  readonly ids: readonly string[];
  readonly origin?: Seen | undefined;
}

export function originOf(request: Request | Malformed): Seen | undefined {
  return request.origin ?? ('error' in request ? undefined : request.seen);
}

/** The flags whose name differs from their key in the file, by that key. */
export const FLAG_NAMES: Readonly<Record<string, string>> = {
  title: 'risk',
  dismissed: 'dismiss',
  places: 'place',
  question: 'decision',
  name: 'dependency',
  verdict: 'meeting',
  usedBy: 'used-by',
  doneWhen: 'done-when',
  decidedOn: 'decided-on',
  duplicateOf: 'duplicate-of',
  removePlaces: 'remove-place',
  movePlaces: 'move-place',
  // This follows `title`, whose flag has the name of this key.
  risk: 'covered-by',
};

/** The section whose title the request gives. */
export function titledSectionOf(request: Omit<Request, 'ids'>): TitledSection | undefined {
  return TITLED_SECTIONS.find(({ titleKey }) => request[titleKey] !== undefined);
}

/** A whole draft replaces the earlier one, so that a reader can correct itself. Fewer keys change only those. */
export function isWholeDraft(request: Request): boolean {
  return (
    request.proposed === true &&
    !request.rechecked &&
    titledSectionOf(request)?.wholeKeys.every((key) => request[key] !== undefined) === true
  );
}

/** The keys of an entry that a request sets, apart from its author and its draft mark. */
export function changedKeys(request: Request): readonly string[] {
  return Object.keys(request).filter(
    (key) =>
      ![
        'ids',
        'target',
        'section',
        'shown',
        'seen',
        'origin',
        'covers',
        'corrects',
        'replaces',
        'notes',
        'confirm',
        'remove',
        'by',
        'proposed',
      ].includes(key),
  );
}

/** Maps every step, then throws one error with the faults of all those that were refused. */
export function mapEntries<Step extends { readonly request: Request | Malformed }, Result>(
  steps: readonly Step[],
  map: (step: Step) => Result,
): readonly Result[] {
  const results: Result[] = [];
  const faults: (EntryFault & { readonly number: number })[] = [];
  for (const [index, step] of steps.entries()) {
    try {
      results.push(map(step));
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      faults.push({ number: index + 1, origin: originOf(step.request), reason: error.message });
    }
  }
  if (faults.length === 0) return results;
  const lines = faults.map(({ number, reason }) => (steps.length === 1 ? reason : `entry ${number}: ${reason}`));
  throw new EntryFaults([...(steps.length === 1 ? [] : ['nothing was recorded']), ...lines].join('\n'), faults);
}
