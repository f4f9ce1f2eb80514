/** Writes the file that `fallacies answer --import` reads. */
import { create } from '../dom.ts';
import { canSave, changedNames, completed, isOutdated, isWithdrawal, keyOf, type Edit } from './edit.ts';
import { data, lastImport } from './page-data.ts';
import { edits, state, store } from './storage.ts';
import { givenNames, isCorrection, namesOf, randomDigits, RISK_OUTCOMES, textOf } from './values.ts';

type Entry = Readonly<Record<string, unknown>>;

export const toSave = (): readonly Edit[] => [...edits.values()].filter(canSave);

function inputsOf(edit: Edit): Entry {
  const { kind } = edit;
  const [values, changed] = [completed(edit), changedNames(edit)];
  const given = givenNames(kind, values).filter((name) => kind !== 'assignment' || changed.includes(name));
  const cleared = changed.filter((name) => !given.includes(name));
  return { ...Object.fromEntries(given.map((name) => [name, textOf(values, name)])), ...(cleared.length > 0 && { cleared }) };
}

function contentOf(edit: Edit): Entry {
  const { kind, values, removes, listed } = edit;
  if (isWithdrawal(edit)) return removes ? { remove: true } : { withdrawn: true };
  // An earlier file may have reopened the risk, so a cleared box states its outcome again.
  if (kind === 'closure')
    return values.choice ? { reopen: true, ...inputsOf(edit) } : { outcome: values.outcome, why: values.why, expires: values.expires };
  const closing = kind === 'risk' && RISK_OUTCOMES[values.choice ?? ''];
  if (closing) return { outcome: closing.outcome, ...inputsOf(edit) };
  if (isCorrection(kind) && values.choice) return { remove: true };
  if (kind === 'rating') return { rating: values.choice, ...inputsOf(edit) };
  if (kind === 'outcome') return { verdict: values.choice, listed, ...inputsOf(edit) };
  return namesOf(kind, values).includes('why') ? { dismissed: textOf(values, 'why') } : inputsOf(edit);
}

/** An id has one entry, so a risk's addition, correction and assignment are joined, with the oldest `seen`. */
function entriesOf(saved: readonly Edit[], now: string): readonly Entry[] {
  const replacedBy = (edit?: Edit): Entry | undefined => edit?.replaces && { states: edit.replaces, since: edit.savedAt ?? now };
  const byKey = new Map(saved.map((edit) => [keyOf(edit), edit]));
  return saved.flatMap<Entry>((edit) => {
    const { id } = edit;
    const parts = ['added', 'risk', 'assignment'].flatMap((kind) => byKey.get(`${kind} ${id}`) ?? []);
    if (parts.length < 2) return { id, ...contentOf(edit), seen: edit.seen, replaces: replacedBy(edit) };
    if (edit !== parts[0]) return [];
    const { seen } = parts.find((part) => part.kind === 'added' || isOutdated(part)) ?? edit;
    const contents = parts.map((part) => (part.kind === 'assignment' ? inputsOf(part) : contentOf(part)));
    const replaces = replacedBy(parts.find((part) => part.replaces));
    const withdrawal = contents.find((content) => 'remove' in content || 'withdrawn' in content);
    return { id, ...(withdrawal ?? Object.fromEntries(contents.flatMap((content) => Object.entries(content)))), seen, replaces };
  });
}

/** Plain ASCII survives any pipe and code page. */
function asciiJson(content: object): string {
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${JSON.stringify(content, null, 2).replace(/[^\n -~]/g, escaped)}\n`;
}

/** Downloads the complete answers, if there are any. */
export function save(): void {
  const complete = toSave();
  if (complete.length === 0) return;
  // The import orders a chair's files by this time, so it grows even if the clock is set back.
  const earlier = [state.saved ?? '', lastImport(state.by)].map((time) => Date.parse(time) + 1 || 0);
  const saved = new Date(Math.max(Date.now(), ...earlier)).toISOString();
  state.browser ??= `b${randomDigits(8)}`;
  const by = state.by.trim();
  if (by !== '') state.signed = by;
  const text = asciiJson({
    page: data.page,
    by,
    formerly: state.formerly,
    browser: state.browser,
    saved,
    entries: entriesOf(complete, saved),
  });
  for (const edit of complete) {
    const sent = [...new Set([...(edit.sent ?? []), ...changedNames(edit)])];
    const times = edit.savedAt === undefined ? { savedAt: saved, savedAgain: [] } : { savedAgain: [...(edit.savedAgain ?? []), saved] };
    edits.set(keyOf(edit), { ...edit, ...times, sent });
  }
  state.saved = saved;
  // Under a name that is taken, the browser would choose another, and the command would read the older file.
  state.file = `answers-${saved.replace(/[-:Z]/g, '').replace(/[T.]/g, '-')}.json`;
  create('a', { href: URL.createObjectURL(new Blob([text], { type: 'application/json' })), download: state.file }).click();
  store();
}
