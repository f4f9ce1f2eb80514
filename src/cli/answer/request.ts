/** What the user asks to record. Flags, JSON and prompts all produce a `Request`. */
import { severities } from '../../../checklist/index.ts';
import type { EntryValues } from '../../answers/index.ts';
import { InputError } from '../../base/input-error.ts';
import { violations, type Schema } from '../../settings/index.ts';
import type { Entry as StoredEntry } from './entries.ts';

export interface Request extends Omit<EntryValues, 'places' | 'also'> {
  /** Empty for a new risk that takes its id from its title. */
  readonly ids: readonly string[];
  /** As typed: `src/db.ts:40`. */
  readonly places?: readonly string[];
  readonly confirm?: boolean;
  readonly remove?: boolean;
  /** The entry that the user was shown. The request is refused if the file no longer has it in that form. */
  readonly shown?: StoredEntry | undefined;
}

/** The flags whose name differs from their key in the file, by that key. */
export const FLAG_NAMES: Readonly<Record<string, string>> = { title: 'risk', dismissed: 'dismiss', places: 'place' };

export const STAKES = ['money', 'work', 'request', 'telemetry'] as const;

const DATE_KEYS = ['on', 'expires', 'due'] as const;
const TEXT_KEYS = ['id', 'why', 'by', 'title', 'item', 'reason', 'fix', 'dismissed', 'owner', ...DATE_KEYS];
const LIST_KEYS = ['also', 'places', 'evidence'];
const TEXT: Schema = { type: 'string', minLength: 1 };

const ENTRY: Schema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    ...Object.fromEntries(TEXT_KEYS.map((key) => [key, TEXT])),
    ...Object.fromEntries(LIST_KEYS.map((key): [string, Schema] => [key, { type: 'array', items: TEXT }])),
    answer: { enum: ['yes', 'no', 'n/a', 'accepted'] },
    severity: { enum: severities },
    stakes: { enum: STAKES },
    proposed: { type: 'boolean' },
    confirm: { type: 'boolean' },
    remove: { type: 'boolean' },
  },
};

/** Checks an object that has the keys of the file or the names of the flags, plus `id`, `confirm` and `remove`. */
export function toRequest(entry: object): Request {
  const given = new Map<string, unknown>(Object.entries(entry).filter(([, value]) => value !== undefined && value !== null));
  for (const [key, flag] of Object.entries(FLAG_NAMES)) {
    if (!given.has(flag)) continue;
    if (given.has(key)) throw new InputError(`'${flag}' and '${key}' mean the same; keep one`);
    given.set(key, given.get(flag)).delete(flag);
  }
  const fields: object = Object.fromEntries([...given].map(([key, value]) => [key, normalised(key, value)]));
  const problems = violations(ENTRY, fields).map(({ message }) => message);
  if (problems.length > 0) throw new InputError(problems.join('; '));
  const { id, also = [], ...values } = fields as Omit<Request, 'ids'> & { id?: string; also?: string[] };
  for (const key of DATE_KEYS) {
    const date = values[key];
    if (date !== undefined && !isDate(date)) throw new InputError(`${key} must be a date, YYYY-MM-DD, not '${date}'`);
  }
  return { ...values, ids: id === undefined ? also : [id, ...also] };
}

/** As in the file, text is trimmed and one value can stand for a list. */
function normalised(key: string, value: unknown): unknown {
  if (membersOf(value).flatMap(membersOf).flatMap(membersOf).length > 0) throw new InputError(`${key} is nested too deeply`);
  if (LIST_KEYS.includes(key)) return [value].flat();
  return typeof value === 'string' ? value.trim() : value;
}

function membersOf(value: unknown): readonly unknown[] {
  return typeof value === 'object' && value !== null ? Object.values(value) : [];
}

/** The entries of `--stdin`. `--by` is their default author, and `--proposed` makes all of them drafts. */
export function requestsFromJson(
  text: string,
  { by, proposed }: { by: string | undefined; proposed: boolean | undefined },
): readonly Request[] {
  const entries = [parseJson(text)].flat();
  if (entries.length === 0) throw new InputError('standard input has no entries');
  return mapEntries(entries, (entry) => {
    if (typeof entry !== 'object' || entry === null || Array.isArray(entry)) throw new InputError('an entry must be a JSON object');
    return toRequest({ by, ...entry, ...(proposed && { proposed }) });
  });
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new InputError(`standard input is not JSON: ${(error as Error).message}`);
  }
}

/** Maps every entry, then throws one error that numbers all those that were refused. */
export function mapEntries<Entry, Result>(entries: readonly Entry[], map: (entry: Entry) => Result): readonly Result[] {
  const results: Result[] = [];
  const problems: string[] = [];
  for (const [index, entry] of entries.entries()) {
    try {
      results.push(map(entry));
    } catch (error) {
      if (!(error instanceof InputError) || entries.length === 1) throw error;
      problems.push(`entry ${index + 1}: ${error.message}`);
    }
  }
  if (problems.length > 0) throw new InputError(['nothing was recorded', ...problems].join('\n'));
  return results;
}

export function isDate(text: string): boolean {
  const day = new Date(`${text}T00:00:00Z`);
  return !Number.isNaN(day.getTime()) && day.toISOString().slice(0, 10) === text;
}
