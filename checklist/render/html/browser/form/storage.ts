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

type Input = Partial<Stored & { edits: Record<string, Edit> }>;

const keyFor = (identity: string): string => `fallacies answers 1 ${identity}`;
const read = (key: string): Input => JSON.parse(localStorage.getItem(key) ?? '{}') as Input;

export const STORAGE_KEY = keyFor(data.identity);

export const state: Stored & { isStored: boolean } = { by: '', isStored: true };
/** By the key of the field. */
export const edits = new Map<string, Edit>();

/** The edits that an import has left out. The fields and the counts show the record instead, until the chair decides. */
export const refused = new Map<string, Edit>();

export function load(): void {
  try {
    if (data.formerIdentity !== undefined) moveInputFrom(keyFor(data.formerIdentity));
    const stored = read(STORAGE_KEY);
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

/** Takes over what an earlier release's page stored. An edit of a field that already has one waits there until that one is recorded. */
function moveInputFrom(key: string): void {
  if (localStorage.getItem(key) === null) return;
  const [former, current] = [read(key), read(STORAGE_KEY)];
  const sender = former.browser ?? former.by ?? '';
  const isUnused = current.browser === undefined && Object.keys(current.edits ?? {}).length === 0;
  // The receipts of their files name another browser id, so beside other input they count as unsaved.
  const open = Object.entries(former.edits ?? {})
    .filter(([, edit]) => !isUnused && fateOf(edit, sender) !== 'recorded')
    .map(([field, edit]) => [field, { ...edit, savedAt: undefined, savedAgain: undefined }] as const);
  const waiting = open.filter(([field]) => field in (current.edits ?? {}));
  const merged = isUnused ? former : { ...current, file: undefined, edits: { ...Object.fromEntries(open), ...current.edits } };
  if (isUnused || waiting.length < open.length) localStorage.setItem(STORAGE_KEY, JSON.stringify(merged));
  if (waiting.length === 0) localStorage.removeItem(key);
  else localStorage.setItem(key, JSON.stringify({ ...former, edits: Object.fromEntries(waiting) }));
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
