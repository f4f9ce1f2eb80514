/** The ids of entries. */
import { riskKinds } from '../guidelines/risk-kinds.ts';
import { parseLabel } from './labels.ts';

export function isItemId(key: string): boolean {
  return /^\d+\.\d+$/.test(key);
}

export function isFingerprint(key: string): boolean {
  return /^[\da-f]{32}$/.test(key);
}

/** Of an id in `triage`: a fingerprint or its first digits, as opposed to the id of a whole problem. */
export function namesFinding(key: string): boolean {
  return /^[\da-f]{8,32}$/i.test(key);
}

/** As `Date.prototype.toISOString` writes it, so that the order of the texts is that of the times. */
export function isSaveTime(text: string): boolean {
  return /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/.test(text);
}

export const STATEMENT_IDS = ['recommendation', 'system', 'scope'] as const;

/** The keys of `conclusion`. */
export const CONCLUSION_IDS = [...STATEMENT_IDS, 'meeting'] as const;

export const GUIDELINE_IDS: readonly string[] = Array.from({ length: 10 }, (_, index) => `G${index + 1}`);

/** The number in `3`, `G3` or `g3`. Undefined if there is no such guideline. */
export function guidelineNumberOf(key: string): number | undefined {
  const [, number] = /^g?([1-9]|10)$/i.exec(key.trim()) ?? [];
  return number === undefined ? undefined : Number(number);
}

/** An id of the conclusion or of a guideline. Only a risk that is already in the file may have one too. */
export function isReservedId(id: string): boolean {
  return [...CONCLUSION_IDS, ...GUIDELINE_IDS].some((reserved) => reserved.toLowerCase() === id.toLowerCase());
}

/** The id of a risk that has none: `Cursor skips rows` gives `cursor-skips-rows`. Stored reviews hold these ids, so this is frozen. */
export function riskIdOf(title: string): string {
  const words = title
    .normalize('NFC')
    .toLowerCase()
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu);
  return words?.join('-') ?? 'risk';
}

const ID_WORDS = 5;
const ARTICLES = new Set(['a', 'an', 'the']);
/** Words on which a shortened id would stop in mid-phrase. */
const CONNECTIVES = new Set(
  'after and are as at be because before but by can for from if in into is its may of on or so than that their to when which while with without'.split(
    ' ',
  ),
);

/** An id from the first words of a title, which names nothing else: `sync-cursor-skips-rows-2`. */
export function unusedId(title: string, taken: ReadonlySet<string>): string {
  const slug = riskIdOf(title);
  const stem = slug.split('-').length > ID_WORDS ? firstWords(title) : slug;
  let id = stem;
  for (let suffix = 2; taken.has(id) || isReservedId(id) || isFingerprint(id) || Object.hasOwn(riskKinds, id) || parseLabel(id); suffix++)
    id = `${stem}-${suffix}`;
  return id;
}

/** `doesn't` and `check-then-act` are one word each. */
function firstWords(title: string): string {
  const words = title
    .replace(/['’]/g, '')
    .split(/[\s,;—，、。]/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word))
    .map(riskIdOf)
    .filter((word) => !ARTICLES.has(word));
  const kept = words.slice(0, ID_WORDS);
  const end = words.length > ID_WORDS ? kept.findLastIndex((word) => !CONNECTIVES.has(word)) + 1 : kept.length;
  return kept.slice(0, end || ID_WORDS).join('-') || riskIdOf(title);
}
