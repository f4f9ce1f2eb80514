/** Keeps the chair's input in the browser until the record has it. */
import { withLaterSaves } from './earlier-saves.ts';
import { keyOf, type Edit } from './edit.ts';
import { fateOf } from './fate.ts';
import { data, lastImport } from './page-data.ts';
import { givenNames } from './values.ts';

interface Stored {
  by: string;
  /** The name on the last signed file. */
  signed?: string | undefined;
  /** The name that `by` corrects, until the record has a file that says so. */
  formerly?: string | undefined;
  /** Made at the first save. It tells this browser's unsigned files from other people's. */
  browser?: string | undefined;
  /** The name of the saved file, until the input changes again. */
  file?: string | undefined;
  /** The time of the last save. */
  saved?: string | undefined;
}

export const STORAGE_KEY = `fallacies answers 1 ${data.identity}`;

export const state: Stored & { isStored: boolean } = { by: '', isStored: true };
/** By the key of the field. */
export const edits = new Map<string, Edit>();

/** The edits that an import has left out. The fields and the counts show the record instead, until the chair decides. */
export const refused = new Map<string, Edit>();

export function load(): void {
  try {
    const stored = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') as Partial<Stored & { edits: Record<string, Edit> }>;
    const { by = '', signed, browser, file, saved } = stored;
    const formerly = signed === by.trim() && lastImport(browser ?? by) >= (saved ?? '') ? undefined : stored.formerly;
    edits.clear();
    refused.clear();
    for (const edit of Object.values(stored.edits ?? {}).map((one) => withLaterSaves(one, browser, saved))) {
      const fate = fateOf(edit, browser ?? by);
      if (fate === 'recorded') continue;
      // 0.9.0 noted only that all input was saved.
      (fate === 'in conflict' ? refused : edits).set(
        keyOf(edit),
        file && !saved ? { ...edit, sent: givenNames(edit.kind, edit.values) } : edit,
      );
    }
    Object.assign(state, { by, signed, formerly, browser, file, saved });
  } catch {
    state.isStored = false;
  }
}

export function store(): void {
  const { by, signed, formerly, browser, file, saved } = state;
  try {
    localStorage.setItem(
      STORAGE_KEY,
      JSON.stringify({ by, signed, formerly, browser, file, saved, edits: Object.fromEntries([...refused, ...edits]) }),
    );
    state.isStored = true;
  } catch {
    state.isStored = false;
  }
}
