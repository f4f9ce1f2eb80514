/**
 * The section `imports`, which tells a chair's saved files from each other and from other people's answers.
 * Each import has a mark for every subject of its file: the subject's hash, then `+` and the hash of the entry that it wrote,
 * `=` and that of an entry that already agreed, or nothing if it was not recorded.
 */
import { groupBy } from '../../base/group-by.ts';
import { hash } from '../../citations/index.ts';
import { contentOf, idFor } from '../index.ts';
import { entryOf, type Entry } from './entries.ts';
import { belongsToScope } from './scope.ts';
import { coveringRiskOf, type Seen } from './seen.ts';

/** Who saved a file, when, and from the page of which service. */
export interface Save {
  readonly by: string;
  readonly saved: string;
  readonly service: string | undefined;
  /** The file named nobody, so `by` is whoever imported it. */
  readonly isUnsigned?: boolean;
}

export interface Mark {
  readonly subject: string;
  readonly result?: 'wrote' | 'agreed' | undefined;
  readonly state?: string | undefined;
}

interface PastMark extends Mark, Pick<Save, 'by' | 'saved'> {}

const DIGITS = 8;
const SIGNS = { wrote: '+', agreed: '=' } as const;

export function subjectOf({ section, ids: [id], part, sites }: Seen, service: string | undefined): string {
  const dismissed = part === 'lines' ? sites?.map(({ path, line }) => [path, line]) : sites && [part];
  return hash([section, idFor(id, belongsToScope({ section, id }) ? service : undefined), ...(dismissed ?? [])], DIGITS);
}

/** Changes with what these entries and their risks say, and not with their code, ids or layout. */
export function stateOf(stored: readonly (Entry | undefined)[], entries: readonly Entry[]): string {
  const said = stored
    .flatMap((entry) => [entry, coveringRiskOf(entry, entries)])
    .map((entry) => entry && { ...contentOf(entry.section, '', entry.values), places: undefined, also: undefined, number: undefined });
  return hash(said, DIGITS);
}

export class SaveHistory {
  readonly #save: Save;
  readonly #marks: ReadonlyMap<string, readonly PastMark[]>;

  constructor(entries: readonly Entry[], save: Save) {
    this.#save = save;
    const marks = importsIn(entries).flatMap(({ values: { by = '', saved = '' }, marks: own }) =>
      own.map((mark) => ({ ...mark, by, saved })),
    );
    this.#marks = groupBy(
      marks.sort((a, b) => Number(a.saved > b.saved) - Number(a.saved < b.saved)),
      ({ subject }) => subject,
    );
  }

  /** Whether a file that the chair saved later also answered it. */
  isSuperseded(subject: string): boolean {
    return this.#own(subject).some(({ saved }) => saved > this.#save.saved);
  }

  /** What an earlier import of this file did. */
  markOf(subject: string): Mark | undefined {
    return this.#own(subject).find(({ saved }) => saved === this.#save.saved);
  }

  /** Whether the record is as one of the chair's files left it. */
  wrote(subject: string, state: string): boolean {
    return this.#own(subject).some((mark) => mark.result === 'wrote' && mark.state === state);
  }

  /** Whether a file of another chair changed or repeated it. */
  isTouchedByOthers(subject: string): boolean {
    return (this.#marks.get(subject) ?? []).some(({ by, result }) => by !== this.#save.by && result !== undefined);
  }

  /** Another chair whose last answer is the one in the record. */
  sharedWith(subject: string, state: string): string | undefined {
    const last = new Map(this.#marks.get(subject)?.map((mark) => [mark.by, mark]));
    return [...last.values()].find((mark) => mark.by !== this.#save.by && mark.state === state)?.by;
  }

  /** The entries with this import, and without the chair's imports that later ones have made needless. */
  withImport(entries: readonly Entry[], marks: readonly Mark[], date: string): readonly Entry[] {
    const { by, saved } = this.#save;
    const id = idOf(this.#save);
    const answered = marks.map(({ subject, result, state }) => subject + (result ? SIGNS[result] + (state ?? '') : '')).join(' ');
    const earlier = entries.find((entry) => entry.section === 'imports' && entry.id === id);
    if (marks.length === 0 || earlier?.values.answered === answered) return entries;
    const all = [...entries.filter((entry) => entry !== earlier), entryOf('imports', id, { saved, by, on: date, answered })];
    const own = importsIn(all).filter(({ values }) => values.by === by);
    const needless = own.filter(({ values: { saved: time = '' }, marks: ofImport }) => {
      const later = own.flatMap((other) => ((other.values.saved ?? '') > time ? other.marks : []));
      return ofImport.every(({ subject, result }) => later.some((mark) => mark.subject === subject && (mark.result ?? !result)));
    });
    return all.filter((entry) => entry.section !== 'imports' || !needless.some((one) => one.id === entry.id));
  }

  #own(subject: string): readonly PastMark[] {
    return (this.#marks.get(subject) ?? []).filter(({ by }) => by === this.#save.by);
  }
}

/** The time of each chair's last file that was imported from the page of this service. A file without a name also counts under ''. */
export function lastImports(entries: readonly Entry[], service: string | undefined): Readonly<Record<string, string>> {
  const times = importsIn(entries).flatMap(({ id, values: { by = '', saved = '' } }) => {
    const names = id === idOf({ by, saved, service, isUnsigned: true }) ? [by, ''] : id === idOf({ by, saved, service }) ? [by] : [];
    return names.map((name) => [saved, name] as const);
  });
  return Object.fromEntries(times.sort().map(([saved, by]) => [by, saved]));
}

function idOf({ by, saved, service, isUnsigned }: Save): string {
  return `save-${hash([by, saved, service, ...(isUnsigned ? [''] : [])], DIGITS)}`;
}

function importsIn(entries: readonly Entry[]): readonly (Entry & { readonly marks: readonly Mark[] })[] {
  return entries.filter(({ section }) => section === 'imports').map((entry) => ({ ...entry, marks: marksIn(entry.values.answered ?? '') }));
}

function marksIn(answered: string): readonly Mark[] {
  return answered.split(/\s+/).map((text) => {
    const [subject = '', sign, state] = text.split(/([+=])/);
    return sign === undefined ? { subject } : { subject, result: sign === SIGNS.wrote ? 'wrote' : 'agreed', state };
  });
}
