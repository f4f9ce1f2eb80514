/** Reads the file that "Save answers" downloads from the HTML page. */
import { faultOf } from '../../../checklist/index.ts';
import { isSaveTime } from '../../../checklist/answers/index.ts';
import {
  changedKeys,
  readToken,
  refusalOf,
  type Request,
  type SavedAnswer,
  type SavedAnswers,
  type Seen,
} from '../../../checklist/answers/record/index.ts';
import { InputError } from '../../base/input-error.ts';
import { violations, type Schema } from '../../settings/index.ts';
import { toRequest } from './parse-request.ts';

export interface SavedPage extends SavedAnswers {
  readonly repository: string;
  readonly service: string | undefined;
  /** The commit of the page, and the files that differed from it. Files up to 0.10.0 lack that list. */
  readonly code: Pick<Content['page'], 'commit' | 'uncommitted'>;
  /** Files of 0.9.0 do not say whether their page was that of a service. */
  readonly hasScope: boolean;
}

interface SavedEntry {
  readonly id: string;
  readonly seen: string;
  readonly withdrawn?: boolean;
  /** The optional keys that the chair has emptied. */
  readonly cleared?: readonly string[];
  readonly listed?: string;
  readonly location?: string;
  readonly replaces?: SavedAnswer['replaces'];
}

interface Content {
  readonly page: {
    readonly repository: string;
    readonly service?: string;
    readonly commit?: string;
    readonly uncommitted?: readonly string[];
  };
  readonly by?: string;
  readonly saved?: string;
  readonly browser?: string;
  readonly formerly?: string;
  readonly entries: readonly SavedEntry[];
}

const TEXT: Schema = { type: 'string' };
const ENTRY: Schema = {
  type: 'object',
  required: ['id', 'seen'],
  properties: {
    id: TEXT,
    seen: TEXT,
    withdrawn: { type: 'boolean' },
    cleared: { type: 'array', items: { enum: ['why', 'owner', 'due', 'location'] } },
    location: TEXT,
    listed: TEXT,
    replaces: { type: 'object', required: ['states', 'since'], properties: { states: { type: 'array', items: TEXT }, since: TEXT } },
  },
};
const CONTENT: Schema = {
  type: 'object',
  required: ['page', 'entries'],
  additionalProperties: false,
  properties: {
    page: {
      type: 'object',
      required: ['repository'],
      properties: { repository: TEXT, service: TEXT, commit: TEXT, uncommitted: { type: 'array', items: TEXT } },
    },
    by: TEXT,
    saved: TEXT,
    browser: TEXT,
    formerly: TEXT,
    entries: { type: 'array', items: ENTRY },
  },
};

/** Undefined for JSON that has plain entries. `author` signs a file that names nobody. */
export function readSavedPage(json: unknown, author: () => string | undefined, fileName = ''): SavedPage | undefined {
  if (typeof json !== 'object' || json === null || !['page', 'entries'].some((key) => Object.hasOwn(json, key))) return undefined;
  const problems = violations(CONTENT, json).map(({ message }) => message);
  if (problems.length > 0) throw new InputError(`the saved answers cannot be read: ${problems.join('; ')}`);
  const { page, by: named = '', saved, browser, formerly, entries } = json as Content;
  if (saved !== undefined && !isSaveTime(saved))
    throw new InputError(`the saved answers cannot be read: 'saved' must be a time such as 2027-01-31T09:30:00.000Z`);
  if (browser !== undefined && !/^b[\da-f]{16}$/.test(browser))
    throw new InputError(`the saved answers cannot be read: 'browser' is damaged; save them from the page again`);
  const isUnsigned = named.trim() === '';
  const chair = (isUnsigned ? author() : named)?.normalize().trim();
  if (!chair && saved !== undefined && entries.length > 0)
    throw new InputError('the saved answers name no chair, and git has no user.name; nothing was recorded. Add --by NAME');
  // A name that cannot be recorded is a fault of the whole file.
  toRequest({ by: chair });
  const read = entries.map(({ seen: token, ...entry }) => {
    const seen = readToken(entry.id, token);
    try {
      if (entries.filter(({ id }) => id === entry.id).length > 1) throw new InputError(`${entry.id} is answered twice; keep one`);
      if (seen === undefined) throw new InputError(`the 'seen' of ${entry.id} is damaged; save the answers from the page again`);
      return answerOf(entry, seen, chair);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      return refusalOf(entry.id, { ...textsOf(entry), by: chair ?? '' }, seen, error.message);
    }
  });
  const { repository, service, ...code } = page;
  return {
    repository,
    service,
    code,
    hasScope: saved !== undefined,
    by: chair,
    isUnsigned,
    browser,
    formerly: formerly?.normalize().trim(),
    saved: saved ?? timeInName(fileName),
    answers: read.filter((one) => 'seen' in one),
    bad: read.filter((one) => 'advice' in one),
  };
}

function textsOf(entry: object): Readonly<Partial<Record<string, string>>> {
  return Object.fromEntries(Object.entries(entry).filter(([, value]) => typeof value === 'string' && value.trim() !== ''));
}

/** 0.9.0 put the time only there. */
function timeInName(fileName: string): string | undefined {
  const [stamp] = /(?<=answers-)\d{8}-\d{6}-\d{3}/.exec(fileName) ?? [];
  return stamp?.replace(/(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-(\d{3})/, '$1-$2-$3T$4:$5:$6.$7Z');
}

function answerOf(saved: Omit<SavedEntry, 'seen'>, seen: Seen, by: string | undefined): SavedAnswer {
  const { withdrawn = false, cleared = [], listed, location = '', replaces, ...entry } = saved;
  const fault = withdrawn || 'remove' in entry ? undefined : faultOf(asGiven(saved, seen));
  if (fault !== undefined) throw new InputError(fault.message);
  const filled = Object.entries(entry).filter(([, value]) => typeof value !== 'string' || value.trim() !== '');
  const request: Request = {
    ...Object.fromEntries(cleared.filter((key) => key !== 'location').map((key) => [key, ''])),
    ...toRequest({ by, ...Object.fromEntries(filled) }),
  };
  const [keys, given] = [keysFor(seen, request), [...changedKeys(request), ...(location.trim() === '' ? [] : ['location'])]];
  if (request.confirm || request.proposed || given.some((key) => !keys.includes(key)))
    throw new InputError(`the saved answer to ${entry.id} takes only ${keys.join(', ')}`);
  if (withdrawn || request.remove) {
    if (given.length > 0) throw new InputError(`the saved answer to ${entry.id} is withdrawn, so it takes no ${given.join(', ')}`);
    return { ...request, seen, ...(replaces && { replaces }), ...(withdrawn && { withdrawn }) };
  }
  if (given.length === 0) throw new InputError(`the saved answer to ${entry.id} needs one of ${keys.join(', ')}`);
  return { ...request, seen, ...(replaces && { replaces }), location: location.trim(), ...(request.verdict && listed && { listed }) };
}

/** The entry as its author saw it on the page. A hotspot without a risk's title was found fine. */
function asGiven(entry: object, { cited, sites, part }: Seen): Parameters<typeof faultOf>[0] {
  const { dismiss, dismissed = dismiss, outcome, why = dismissed, ...texts } = textsOf(entry);
  const judgement = sites ? 'dismiss' : cited && texts.title === undefined ? 'fine' : outcome;
  return { ...(part === 'added' && { title: '' }), ...texts, judgement, why };
}

function keysFor({ section, cited, sites, part }: Seen, { title, outcome }: Request): readonly string[] {
  if (cited) return title === undefined ? ['dismissed'] : ['title', 'severity', 'reason', 'owner', 'due'];
  if (sites) return ['dismissed'];
  if (section === 'risks')
    return [
      'title',
      'severity',
      'owner',
      'due',
      'outcome',
      ...(outcome ? ['why', 'expires'] : ['reopen']),
      ...(part === 'added' ? ['location'] : []),
    ];
  if (section === 'guidelines') return ['rating', 'why'];
  return section === 'conclusion' ? ['verdict', 'why'] : ['owner', 'due'];
}
