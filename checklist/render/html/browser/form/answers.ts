/** Turns what the chair does into edits. */
import type { Field, Values } from '../../form/model.ts';
import { changedNames, type Edit } from './edit.ts';
import { data, fields, prefilled } from './page-data.ts';
import { namesLine, statementsOn } from './statements.ts';
import { edits, refused, state, store } from './storage.ts';
import { isBlank, isSame, labelOf, namesOf, severityOf, textOf } from './values.ts';

type Listener = (keys: readonly string[]) => void;

/** The input that is no edit: that of a group, and the words behind a cleared box. */
const unstored = new Map<string, Values>();
const listeners: Listener[] = [];

export function onChange(listener: Listener): void {
  listeners.push(listener);
}

export const valuesOf = (key: string): Values => edits.get(key)?.values ?? unstored.get(key) ?? prefilled(key);

/** Gives each group what most of its places were given. */
export function restoreGroups(): void {
  unstored.clear();
  for (const [key, { fills = [] }] of fields) {
    const given = fills.flatMap((one) => edits.get(one)?.values ?? []);
    const shared = given.find((one) => given.filter((other) => isSame('place', one, other)).length * 2 > fills.length);
    if (shared) unstored.set(key, shared);
  }
}

function commit(keys: readonly string[]): void {
  state.file = undefined;
  store();
  for (const listener of listeners) listener(keys);
}

const removesRecord = (key: string, { choice }: Values): boolean => !choice && Boolean(prefilled(key).choice);

/** Gives the keys of the fields that changed. */
function apply(key: string, changes: Values): readonly string[] {
  const field = fields.get(key);
  if (field === undefined) return [];
  const before = valuesOf(key);
  const values = { ...before, ...changes };
  unstored.set(key, values);
  if (field.fills === undefined) {
    setEdit(key, field, values);
    return [key];
  }
  // A place that was given its own answer keeps it.
  const follows = (edit: Edit | undefined): boolean => !edit || isBlank('place', edit.values) || isSame('place', edit.values, before);
  const whole = { why: '', title: '', owner: '', due: '', ...values };
  return [key, ...field.fills.filter((one) => follows(edits.get(one))).flatMap((one) => apply(one, whole))];
}

/** What an edit notes of the page on which it is begun. */
function startOf(key: string, { id, seen }: Field): Pick<Edit, 'seen' | 'base' | 'shown' | 'sent'> {
  return { seen, base: prefilled(key), shown: statementsOn(id).map(({ about, values, where }) => ({ about, values, where })) };
}

function setEdit(key: string, field: Field, values: Values): void {
  const { kind, id } = field;
  const { sent, seen, base, shown } = edits.get(key) ?? startOf(key, field);
  refused.delete(key);
  const edit: Edit = {
    kind,
    id,
    label: labelOf(field),
    seen,
    values,
    base,
    shown,
    guideline: field.guideline,
    sent,
    corrects: Boolean(sent),
    removes: removesRecord(key, values),
  };
  if (sent || !isSame(kind, values, prefilled(key))) edits.set(key, kind === 'outcome' ? { ...edit, listed: data.listed } : edit);
  else edits.delete(key);
}

export function change(key: string, changes: Values): void {
  commit(apply(key, changes));
}

export function tick(key: string, choice: string): void {
  const severity = severityOf(valuesOf(key), fields.get(key));
  change(key, choice === 'risk' ? { choice, severity, sentence: fields.get(key)?.text } : { choice });
}

/** Clearing the recorded box withdraws that answer. Clearing another goes back to what is recorded. */
export function untick(key: string, choice: string): void {
  const recorded = prefilled(key);
  change(key, !recorded.choice || recorded.choice === choice ? { choice: '' } : { why: '', ...recorded });
}

/** The chair has seen what changed since the edit was begun, and sends it again as a new answer. */
export function keep(key: string): void {
  const [edit, field] = [edits.get(key) ?? refused.get(key), fields.get(key)];
  if (edit === undefined) return;
  // The edit's own token follows a line that has moved.
  const hasField = field !== undefined && (!namesLine(edit.id) || labelOf(field) === edit.label);
  const renewed = hasField ? begunAgain(key, edit, field) : { replaces: statementsOn(edit.id).map((one) => one.state) };
  edits.set(key, { ...edit, savedAt: undefined, savedAgain: undefined, ...renewed });
  refused.delete(key);
  commit([key]);
}

/** An input that the chair left alone takes what is recorded now. */
function begunAgain(key: string, edit: Edit, field: Field): Partial<Edit> {
  const base = prefilled(key);
  const hasSameChoice = textOf(edit.values, 'choice') === textOf(base, 'choice');
  const untouched = hasSameChoice ? namesOf(edit.kind, edit.values).filter((name) => !changedNames(edit).includes(name)) : [];
  const values = { ...edit.values, ...Object.fromEntries(untouched.map((name) => [name, base[name]])) };
  // An answer that no longer counts ticks no box, and can be withdrawn all the same.
  const removesOpen = edit.removes === true && data.recorded[key]?.isOpen === true;
  return { ...startOf(key, field), values, removes: removesOpen || removesRecord(key, values) };
}

export function discard(key: string): void {
  edits.delete(key);
  refused.delete(key);
  unstored.delete(key);
  commit([key]);
}

export function sign(chair: string, formerly?: string): void {
  // The import refuses a name with the character that stands for a lost one.
  state.by = chair.replaceAll('\uFFFD', '');
  state.formerly = formerly;
  commit([]);
}
