/** The changes that can be made to an answers file. */
import type {
  ActionEntry,
  DecisionEntry,
  DependencyEntry,
  HotspotAnswer,
  ImportEntry,
  MeetingEntry,
  RatingEntry,
  RiskEntry,
  StatementEntry,
  TriageEntry,
} from '../model/review.ts';

export type Section =
  | 'answers'
  | 'hotspots'
  | 'risks'
  | 'triage'
  | 'conclusion'
  | 'decisions'
  | 'actions'
  | 'dependencies'
  | 'guidelines'
  | 'imports';

type AnyEntry = HotspotAnswer &
  RiskEntry &
  TriageEntry &
  Omit<StatementEntry, 'id'> &
  DecisionEntry &
  ActionEntry &
  DependencyEntry &
  MeetingEntry &
  ImportEntry &
  Omit<RatingEntry, 'guideline'>;

/** The keys of an entry. A key that its section does not have is refused. */
export type EntryValues = Partial<Omit<AnyEntry, 'id' | 'fingerprint' | 'at'>>;

export interface EntryEdit {
  /**
   * - `set` adds the entry or replaces all of its keys. It must give `by` and `on` if the file has defaults for them.
   *   Its hotspots leave the groups that they were in.
   * - `remove` deletes an existing entry, or takes a hotspot out of the `also` of one.
   */
  readonly action: 'set' | 'remove';
  readonly section: Section;
  /** An item, a fingerprint, the id of a risk, decision, action or dependency, a key of `conclusion`, or a guideline as `G3`. See `idFor`. */
  readonly id: string;
  readonly values?: EntryValues;
  /** The numbers that this existing entry gives up, and that no other may take. */
  readonly retires?: readonly number[];
  /** The saved answer that gives rise to it, for `EntryFaults`. */
  readonly origin?: { readonly section: Section; readonly ids: readonly string[] } | undefined;
}
