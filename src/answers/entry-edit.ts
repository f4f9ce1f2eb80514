/**
 * The changes that can be made to an answers file. `editAnswers(name, text, edits)` applies them to text, and
 * `await writeAnswers(root, edits | (current: AnswersFile) => edits)` in `src/api/write-answers.ts` to the file.
 */
import type { HotspotAnswer, RiskEntry, TriageEntry } from '../../checklist/index.ts';

export type Section = 'answers' | 'hotspots' | 'risks' | 'triage';

/** The keys of an entry. A key that its section does not have is refused. */
export type EntryValues = Partial<Omit<HotspotAnswer & RiskEntry & TriageEntry, 'id' | 'fingerprint' | 'at'>>;

export interface EntryEdit {
  /**
   * - `set` adds the entry or replaces all of its keys. It does not inherit the file's `by` or `on`.
   * - `merge` adds the entry or replaces the given keys.
   * - `confirm` replaces the given keys of an existing entry, and drops `proposed`.
   * - `remove` deletes an existing entry.
   */
  readonly action: 'set' | 'merge' | 'confirm' | 'remove';
  readonly section: Section;
  /** An item, a fingerprint or the id of a risk. */
  readonly id: string;
  readonly values?: EntryValues;
}
