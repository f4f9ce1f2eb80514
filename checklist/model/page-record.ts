/** What a page knows of the answers file beyond the review. The page's script reads it too. */

/** The reason with which an import closes a risk that was withdrawn on the page. */
export const WITHDRAWN = 'Withdrawn in the review meeting.';

/** The box of the page for each outcome of a risk. */
export const BOX_OF_OUTCOME = { fixed: 'fixed', accepted: 'accepted', rejected: 'dismissed' } as const;

export interface Signature {
  readonly by?: string | undefined;
  readonly on?: string | undefined;
}

/** One person's part of an entry, such as the outcome of a risk, its owner, or the reason for dismissing one line. */
export interface Statement extends Signature {
  /** The ids of the places, ratings, risks and problems that it bears on. A problem's place is `PROBLEM@PLACE`. */
  readonly about: readonly string[];
  /** By the names of the page's inputs. */
  readonly values: Readonly<Partial<Record<'choice' | 'why' | 'title' | 'severity' | 'owner' | 'due' | 'expires', string | undefined>>>;
  /** Of a dismissed line: `src/main.ts:4`. */
  readonly where?: string | undefined;
  /** Changes with its entry. "Keep mine" sends it back, so that the import replaces only what the page knew. */
  readonly state: string;
}

/** An answer that an import left out, signed by whoever had last changed its subject through a page. */
export interface Refusal extends Signature {
  readonly id: string;
}

/** A saved file that was imported. */
export interface Receipt {
  /** The browser and the name by which its chair is known, or '' for a file with neither. */
  readonly from: readonly string[];
  readonly saved: string;
  /** All its other answers were recorded. Undefined if an earlier release left some out, since that did not note which. */
  readonly refused: readonly Refusal[] | undefined;
}

/** Why the import would refuse to record an answer in a field, or to withdraw the one that is there. */
export interface Obstacles {
  readonly giving?: string | undefined;
  readonly withdrawing?: string | undefined;
}

export interface PageRecord {
  readonly receipts: readonly Receipt[];
  readonly statements: readonly Statement[];
  /** Takes the id of a field and its token. */
  readonly obstacles: (id: string, token: string) => Obstacles | undefined;
  /** Whether the import ends this risk once none of its places is a risk. */
  readonly endsWithPlaces: (risk: string) => boolean;
}
