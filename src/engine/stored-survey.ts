/** Carries a survey from one process to the next, so that only edited files are classified again. */
import type { Classification, ImportFacts, KnownImportFacts, Move } from '../contexts/index.ts';
import type { createBinder } from '../link/index.ts';

type Binder = ReturnType<typeof createBinder>;
type Moves = ReadonlyMap<string, Move>;

/** A cache entry that stays valid while only source texts change. Its user compares those. */
export interface LayoutEntry<T> {
  readonly value: T | undefined;
  digestOf(path: string, text: string): string;
  save(value: T): void;
}

export interface SurveyRecord {
  readonly files: ReadonlyMap<string, FileRecord>;
  readonly moves: Moves;
  /** The binder's notes, which are a side effect of computing the moves. */
  readonly notes: ReturnType<Binder['notes']>;
}

interface FileRecord {
  readonly digest: string;
  readonly lines: number;
  readonly classification: Classification | undefined;
  /** At least those that the moves depend on. */
  readonly importFacts: KnownImportFacts;
}

interface ScannedFile {
  readonly source: { readonly path: string; readonly text: string; readonly lines: number; readonly importFacts: ImportFacts };
  /** A component has none. */
  readonly classification?: Classification;
}

/** Classifying a few edited files in each run is cheaper than writing the entry again. */
const MAX_EDITED_FILES = 20;

export class StoredSurvey {
  readonly #entry: LayoutEntry<SurveyRecord>;
  readonly #binder: Binder;

  constructor(entry: LayoutEntry<SurveyRecord>, binder: Binder) {
    this.#entry = entry;
    this.#binder = binder;
  }

  /** What is stored for this text of the file. */
  file(path: string, text: string): FileRecord | undefined {
    const record = this.#entry.value?.files.get(path);
    return record?.digest === this.#entry.digestOf(path, text) ? record : undefined;
  }

  /** The stored moves if no edit can have changed them, and otherwise computed ones. Replaces an outdated entry. */
  moves(files: readonly ScannedFile[], compute: () => Moves): Moves {
    const stored = this.#entry.value;
    const edited = files.filter(({ source }) => this.file(source.path, source.text) === undefined);
    const isReusable = stored?.files.size === files.length && edited.every((file) => agrees(file, stored.files.get(file.source.path)));
    const moves = isReusable ? this.#restoreMoves(stored) : compute();
    if (!isReusable || edited.length > MAX_EDITED_FILES) this.#save(files, moves);
    return moves;
  }

  #restoreMoves({ moves, notes }: SurveyRecord): Moves {
    for (const note of notes) this.#binder.note(note);
    return moves;
  }

  #save(files: readonly ScannedFile[], moves: Moves): void {
    const records = files.map(({ source: { path, text, lines, importFacts }, classification }): [string, FileRecord] => [
      path,
      { digest: this.#entry.digestOf(path, text), lines, classification, importFacts: importFacts.known() },
    ]);
    this.#entry.save({ files: new Map(records), moves, notes: this.#binder.notes() });
  }
}

/** Whether the edited file gives the stored answer to everything that was asked about it. */
function agrees({ source, classification }: ScannedFile, record: FileRecord | undefined): boolean {
  if (record === undefined) return false;
  return JSON.stringify(classification) === JSON.stringify(record.classification) && source.importFacts.agreesWith(record.importFacts);
}
