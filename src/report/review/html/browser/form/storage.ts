/** Keeps the chair's input in the browser until the record has it. */
import { isRecorded, keyOf, type Edit } from './edit.ts';
import { data } from './page-data.ts';
import { givenNames } from './values.ts';

interface Stored {
  by: string;
  /** The name of the saved file, until the input changes again. */
  file?: string | undefined;
  /** The time of the last save. */
  saved?: string | undefined;
}

export const STORAGE_KEY = `fallacies answers 1 ${data.identity}`;

export const state: Stored & { isStored: boolean } = { by: '', isStored: true };
/** By the key of the field. */
export const edits = new Map<string, Edit>();

export function load(): void {
  try {
    const stored = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}') as Partial<Stored & { edits: Record<string, Edit> }>;
    const { by = '', file, saved } = stored;
    const left = Object.values(stored.edits ?? {}).filter((edit) => !isRecorded(edit, by));
    edits.clear();
    // 0.9.0 noted only that all input was saved.
    for (const edit of left) edits.set(keyOf(edit), file && !saved ? { ...edit, sent: givenNames(edit.kind, edit.values) } : edit);
    Object.assign(state, { by, file, saved });
  } catch {
    state.isStored = false;
  }
}

export function store(): void {
  const { by, file, saved } = state;
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ by, file, saved, edits: Object.fromEntries(edits) }));
    state.isStored = true;
  } catch {
    state.isStored = false;
  }
}
