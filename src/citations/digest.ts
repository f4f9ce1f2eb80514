/** The stored form of a digest. Users commit these strings, so any change of their meaning needs a new version. */
import { createHash } from 'node:crypto';

/** A cited line: a token, counted from the start of the digested code, and the line's distance from that token. */
export interface Anchor {
  readonly token: number;
  readonly lines: number;
}

/** Recognises code within its file. Strings are hashes. */
export interface CodeDigest {
  readonly code: string;
  /** In tokens. */
  readonly length: number;
  readonly scope: string;
  /** How often the file had this code. */
  readonly inFile: number;
  /** How often the scope had it, and which of those was cited. */
  readonly inScope: number;
  readonly ordinal: number;
  /** The tokens around it; empty if a copy had the same. */
  readonly neighbours: string;
}

/** Recognises the file under another name. All are short hashes. */
export interface FileDigest {
  /** The longest words of the code, and of the rest of the file. */
  readonly codeWords: readonly string[];
  readonly fileWords: readonly string[];
  /** The paths of other files that already looked like it. */
  readonly copies: readonly string[];
}

export interface Digest extends CodeDigest, FileDigest {
  readonly first: Anchor;
  readonly last: Anchor;
  /** The first tokens of the cited line, to find it again in edited code. */
  readonly hint: string;
  /** For the citation of a hotspot or finding: hashes of its id in the answers, and of its rule and position in the code. */
  readonly subjectId: string;
  readonly subjectKey: string;
}

export const SHORT_HASH = 4;
const VERSION_1 = /^1:[\da-f]{16}(?:\.[\da-f]*){8}(?:\.-?\d{1,9}){8}$/;

/** The first hexadecimal digits of the SHA-256 of a value's JSON. */
export function hash(value: unknown, digits = SHORT_HASH): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, digits);
}

export function formatDigest(digest: Digest): string {
  const { code, scope, neighbours, hint, subjectId, subjectKey, length, inFile, inScope, ordinal, first, last } = digest;
  const lists = [digest.codeWords, digest.fileWords, digest.copies].map((list) => list.join(''));
  const numbers = [length, inFile, inScope, ordinal, first.token, first.lines, last.token, last.lines];
  return `1:${[code, scope, neighbours, hint, subjectId, subjectKey, ...lists, ...numbers].join('.')}`;
}

/** Undefined for a damaged digest, and for one of another version. */
export function parseDigest(text: string): Digest | undefined {
  if (!VERSION_1.test(text)) return undefined;
  const fields = text.slice('1:'.length).split('.');
  const next = (): string => fields.shift() ?? '';
  const list = (): readonly string[] => next().match(/.{4}/g) ?? [];
  const number = (): number => Number(next());
  return {
    code: next(),
    scope: next(),
    neighbours: next(),
    hint: next(),
    subjectId: next(),
    subjectKey: next(),
    codeWords: list(),
    fileWords: list(),
    copies: list(),
    length: number(),
    inFile: number(),
    inScope: number(),
    ordinal: number(),
    first: { token: number(), lines: number() },
    last: { token: number(), lines: number() },
  };
}

/** Why `parseDigest` refuses this text, as a predicate. */
export function whyUnreadable(text: string): string {
  const [, version = '1'] = /^(\d{1,9}):/.exec(text) ?? [];
  return version === '1' ? 'is damaged' : `has version ${version}, which this release cannot read`;
}
