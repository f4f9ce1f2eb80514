/** What the page tells its script about the form. Only types, so that the browser's code can import it. */
import type { VerdictBasis } from '../../../model/guideline-verdict.ts';
import type { Obstacles, PageRecord } from '../../../model/page-record.ts';

/**
 * `dismiss` is asked of a problem or of one of its places. `dismissal` and `risk` are recorded, and can be corrected or taken back.
 * `added` is a risk that the page did not list. `closure` is the outcome of a closed risk, which can be reopened.
 */
export type Kind = 'place' | 'rating' | 'outcome' | 'assignment' | 'dismiss' | 'dismissal' | 'risk' | 'added' | 'closure';

export type InputName = 'why' | 'title' | 'severity' | 'location' | 'owner' | 'due' | 'expires';

/** `sentence` is the title of a risk that was given none, and `outcome` says how a closed risk ended. */
export type Values = Readonly<Partial<Record<InputName | 'choice' | 'sentence' | 'outcome', string | undefined>>>;

/** One thing that the chair can answer. Its key is its kind and its id, with a space between. */
export interface Field {
  readonly kind: Kind;
  readonly id: string;
  readonly text: string;
  /** `src/main.ts:4` */
  readonly where?: string | undefined;
  readonly seen: string;
  readonly obstacles?: Obstacles | undefined;
  readonly guideline?: number | undefined;
  /** Of a place or a group: the severity with which its risk starts, if the analysis gives one. */
  readonly severity?: string | undefined;
  /** The `data-of` of the elements that show its state, if that is not its key. */
  readonly shownBy?: readonly string[];
  /** Of a group: the keys of its open places. */
  readonly fills?: readonly string[];
  /** Of a problem: the keys of its places. */
  readonly sites?: readonly string[];
  /** Of a risk that ends with the answers to its places: their keys. */
  readonly raisedAt?: readonly string[];
  /** Of a place: the key of the recorded risk that covers it. */
  readonly risk?: string | undefined;
  /** Of a dismissal: the id of the problem that is open again without it. */
  readonly problem?: string;
  /** The `seen` of that problem's owner and due date. */
  readonly seenOfProblem?: string | undefined;
}

/** What the record says in a field, as the edit that would have recorded it. */
export interface Recorded {
  readonly values: Values;
  /** A draft, an answer to code that has changed, or the outcome of an earlier meeting. Its box is left for the chair to tick. */
  readonly isOpen?: boolean | undefined;
  /** Stands beside the empty boxes. */
  readonly note?: string | undefined;
}

export interface PageData extends Pick<PageRecord, 'receipts' | 'statements'> {
  readonly identity: string;
  readonly formerIdentity?: string | undefined;
  readonly page: {
    readonly repository: string;
    readonly service: string | undefined;
    readonly commit: string | undefined;
    readonly uncommitted?: readonly string[] | undefined;
  };
  /** False if the review read no answers file, so that the page cannot tell what is recorded. */
  readonly hasRecord: boolean;
  readonly bases: readonly VerdictBasis[];
  readonly listed: string;
  /** The `seen` of every risk that the chair adds. */
  readonly seenOfAdded: string;
  readonly fields: readonly Field[];
  /** By the key of the field. */
  readonly recorded: Readonly<Record<string, Recorded>>;
}
