/** Places, and why an answer is not known. */

/** A place in a file. Lines and columns are 1-based, columns count UTF-16 units; offsets are into the host's text. */
export interface Location {
  /** Relative to the root, with forward slashes. */
  readonly path: string;
  readonly start: Position;
  readonly end: Position;
}

export interface Position {
  readonly line: number;
  readonly column: number;
  readonly offset: number;
}

/** A place that explains a finding, and what is to be seen there. */
export interface Related {
  readonly location: Location;
  readonly message: string;
}

/** A search that stopped at a limit while a list of sites was computed. */
export interface Truncation {
  readonly limit: string;
  /** `site`: the site there may be incomplete. `candidate`: one may be missing there. `file`: either, anywhere in the file. */
  readonly scope: 'site' | 'candidate' | 'file';
  readonly location: Location;
}

/** Why the answer is not known: shown in the review, and counted. */
export interface Unknown {
  readonly kind: 'unknown';
  readonly reason: string;
  /** Why a host may see less; absent: no host knows. */
  readonly seen?: 'injected' | 'only-from-importers' | 'process-wide' | 'importer-exempts';
  /** Another site answers for it, so that it is no open question. */
  readonly elsewhere?: true;
  /** There is enough evidence of a fault to raise a hotspot. */
  readonly suspected?: true;
}
