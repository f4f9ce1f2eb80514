/** Applies edits to the text of an answers file, and reads the result back to check that nothing else changed. */
import { isDeepStrictEqual } from 'node:util';
import type { AnswersFile } from '../model/review.ts';
import type { EntryEdit, EntryValues, Section } from './entry-edit.ts';
import { EntryFaults } from './entry-faults.ts';
import { riskIdOf } from './ids.ts';
import { ENTRY_KEYS, keysOf } from './keys.ts';
import { parseAnswers, parseValidAnswers } from './parse-answers.ts';
import { releaseHotspots } from './regroup-hotspots.ts';
import { writeRetired } from './retired-labels.ts';
import { addEntries, membersById, updateEntries, type EntryUpdate } from './section-editor.ts';
import { contentOf, storedEntries, type Content, type StoredEntry } from './stored-entries.ts';
import { FILE_START } from './template.ts';
import { updateKeys } from './value-editor.ts';
import { lineEndingOf, YamlEditor } from './yaml-editor.ts';
import type { Path, YamlSource } from './yaml-source.ts';

/** An edit, resolved against the entries of the file. */
interface Change extends Pick<StoredEntry, 'section' | 'id' | 'covers'>, Pick<EntryEdit, 'origin'> {
  readonly previous: StoredEntry | undefined;
  /** The entries that now cover any of its ids. */
  readonly replaced: readonly StoredEntry[];
  /** All keys of the entry afterwards. Undefined for a removal. */
  readonly values: EntryValues | undefined;
  readonly retires: readonly number[];
}

interface Revision {
  readonly text: string;
  readonly file: AnswersFile;
}

/**
 * Yields the text after each step. A step applies a run of edits that concern different entries.
 * Empty text starts a new file. Throws an `InputError` if an edit is refused.
 */
export function* editInSteps(name: string, text: string, edits: readonly EntryEdit[]): Generator<string> {
  let revision: Revision = { text, file: parseValidAnswers(name, text) };
  for (let done = 0; done < edits.length;) {
    const changes = independentChanges(revision.file, edits.slice(done));
    const result = applyAll(name, revision, changes);
    revision = result.revision;
    done += result.count;
    yield revision.text;
  }
}

/** The first edits, up to one that touches an entry again. */
function independentChanges(file: AnswersFile, edits: readonly EntryEdit[]): readonly Change[] {
  const entries = new Map(storedEntries(file).flatMap((entry) => entry.covers.map((id) => [`${entry.section} ${id}`, entry] as const)));
  const touched = new Set<string>();
  const changes: Change[] = [];
  for (const { action, section, id, values = {}, retires = [], origin } of edits) {
    const previous = entries.get(`${section} ${id}`);
    const removed = previous?.id === id ? previous.covers : [id];
    const covers = action === 'remove' ? removed : [...new Set([id, ...(values.also ?? [])])];
    const replaced = [...new Set(covers.flatMap((one) => entries.get(`${section} ${one}`) ?? []))];
    const keys = [...covers, ...replaced.flatMap((entry) => entry.covers)].map((one) => `${section} ${one}`);
    if (keys.some((key) => touched.has(key))) break;
    for (const key of keys) touched.add(key);
    changes.push({ section, id, covers, previous, replaced, retires, origin, values: action === 'remove' ? undefined : values });
  }
  return changes;
}

/** If the changes fail together, applies their first half, so that the error names one entry in the end. */
function applyAll(name: string, { text, file }: Revision, changes: readonly Change[]): { revision: Revision; count: number } {
  for (const change of changes) refuse(name, change, whyRefused(file, change));
  const editor = openEditor(text);
  // Each new section goes above the others.
  for (const section of (Object.keys(ENTRY_KEYS) as Section[]).reverse()) {
    const own = changes.filter((change) => change.section === section);
    if (own.length > 0) apply(editor, section, own);
  }
  const result = parseAnswers(name, editor.text);
  const reason = result.problems[0]?.message ?? unintendedEffect(file, result.file, changes);
  if (reason !== undefined && changes.length > 1) return applyAll(name, { text, file }, changes.slice(0, Math.ceil(changes.length / 2)));
  for (const change of changes) refuse(name, change, reason);
  return { revision: { text: editor.text, file: result.file }, count: changes.length };
}

function refuse(name: string, { id, previous, values, origin }: Change, reason: string | undefined): void {
  if (reason === undefined) return;
  const message = `${previous ? `${name}:${previous.line}` : name}: cannot ${values ? 'record' : 'remove'} '${id}': ${reason}`;
  throw new EntryFaults(message, [{ origin, reason: message }]);
}

/** A file without keys keeps its comments and gains the version. */
function openEditor(text: string): YamlEditor {
  const editor = new YamlEditor(text);
  if (editor.source.members([]).length > 0) return editor;
  const comments = editor.source.text.match(/#.*/g) ?? [];
  return new YamlEditor([...comments, FILE_START, ''].join('\n').replaceAll('\n', lineEndingOf(text)));
}

function whyRefused(file: AnswersFile, { section, id, previous, replaced, values }: Change): string | undefined {
  if (values === undefined) return previous ? undefined : `\`${section}\` has no such entry`;
  const keys = keysOf(section, id);
  const unknown = Object.keys(values).find((key) => !keys.includes(key));
  if (unknown !== undefined) return `an entry of \`${section}\` has no key \`${unknown}\``;
  if (values.proposed && replaced.some((entry) => !entry.values.proposed)) return 'a draft cannot replace a confirmed entry';
  const inherited = (['by', 'on'] as const).find((key) => file[key] !== undefined && !values[key]?.trim());
  return inherited && `it needs its own \`${inherited}\`, or it would take that of the file`;
}

function apply(editor: YamlEditor, section: Section, changes: readonly Change[]): void {
  writeRetired(
    editor,
    section,
    changes.flatMap(({ id, retires }) => retires.map((number) => ({ id, number }))),
  );
  const renamed = section === 'hotspots' ? releaseHotspots(editor, changes) : [];
  const members = membersById(editor.source, section);
  // A group that has a new key needs new marks.
  const updates = new Map<string, EntryUpdate['change']>(renamed.map((id) => [id, () => undefined]));
  for (const change of changes) updates.set(change.id, (local, path) => changeEntry(local, path, change));
  const existing = [...updates].flatMap(([id, change]) => {
    const member = members.get(id);
    return member ? { id, member, change } : [];
  });
  updateEntries(editor, section, existing);
  const added = changes.flatMap(({ id, values }) => (values && !members.has(id) ? { id, content: contentOf(section, id, values) } : []));
  addEntries(editor, section, added);
}

function changeEntry(editor: YamlEditor, path: Path, change: Change): void {
  const { section, id, previous, values } = change;
  const before = previous?.id === id ? contentOf(section, id, previous.values) : {};
  if (values === undefined) editor.delete(path);
  else if (editor.source.members(path).length === 0) editor.set(path, contentOf(section, id, values));
  else updateKeys(editor, path, before, contentOf(section, id, values), keysToWrite(editor.source, path, change));
}

/** Keys that keep their value keep their spelling too. */
function keysToWrite(source: YamlSource, path: Path, { section, id, previous, values = {} }: Change): readonly string[] {
  const inheritsKeys = source.member([...path, '<<']) !== undefined;
  if (previous?.id !== id) return [...ENTRY_KEYS[section], '<<'];
  const before = contentOf(section, id, previous.values);
  const after = contentOf(section, id, values);
  const changed = ENTRY_KEYS[section].filter((key) => {
    const isBlank = source.isBlank(source.pathOf(path, key));
    if (key === 'id') return isBlank && riskIdOf(values.title ?? '') !== id;
    // A given `by` or `on` is written even if it equals the file's default, which can change later.
    return !isDeepStrictEqual(before[key], after[key]) || (isBlank && after[key] !== undefined && (key === 'by' || key === 'on'));
  });
  // An inherited key can be overridden, but deleting one needs the others written out.
  if (!inheritsKeys || changed.every((key) => key in after)) return changed;
  return [...changed, ...Object.keys(after).filter((key) => source.isBlank(source.pathOf(path, key))), '<<'];
}

function unintendedEffect(before: AnswersFile, after: AnswersFile, changes: readonly Change[]): string | undefined {
  const expected = contentsById(storedEntries(before));
  const actual = contentsById(storedEntries(after));
  for (const { section, id, covered, values } of changes.flatMap((change) => change.covers.map((one) => ({ ...change, covered: one })))) {
    const key = `${section} ${covered}`;
    if (values && !actual.has(key)) return section === 'triage' ? 'it needs `dismissed`, `owner` or `due`' : 'it has no answer';
    if (!isDeepStrictEqual(actual.get(key), values && contentOf(section, id, { ...values, also: [] }))) {
      return 'it would not read back as given; edit the file by hand';
    }
    expected.delete(key);
    actual.delete(key);
  }
  const changed = [...expected.keys(), ...actual.keys()].find((key) => !isDeepStrictEqual(expected.get(key), actual.get(key)));
  return changed && `another entry (${changed}) would change too; if they share a YAML anchor, write that entry out`;
}

/** What the file says about each id, however hotspots are grouped. */
function contentsById(entries: readonly StoredEntry[]): Map<string, Content> {
  return new Map(
    entries.flatMap(({ section, id, covers, values }) => {
      const content = contentOf(section, id, { ...values, also: [] });
      return covers.map((covered) => [`${section} ${covered}`, content] as const);
    }),
  );
}
