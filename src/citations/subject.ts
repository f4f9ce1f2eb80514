/** Identifies a hotspot or finding within cited code, without the path and text that its fingerprint contains. */
import type { Citation, QuestionPlace } from '../../checklist/index.ts';
import type { Hotspot } from '../../rules/shared/core/finding.ts';
import { hash, parseDigest, type Digest } from './digest.ts';
import type { Outline, TokenRange } from './outline/outline.ts';

/** A hotspot or a finding. */
export type Subject = Pick<Hotspot, 'rule' | 'location' | 'fingerprint'> & Partial<Pick<Hotspot, 'source' | 'findingKind'>>;

const SUBJECT_HASH = 6;
const MAX_SUBJECT_TOKENS = 5000;

/** For a place of the checklist page that is no hotspot. Its first token stands for it. */
export function subjectOfPlace({ id, kind, at: { path, line, column } }: Pick<QuestionPlace, 'id' | 'kind' | 'at'>): Subject {
  const start = { line, column, offset: 0 };
  return { rule: kind, fingerprint: id, location: { path, start, end: start } };
}

export function tokensOfSubject({ tokens }: Outline, { location: { start, end } }: Subject): TokenRange | undefined {
  const first = tokens.findIndex(({ line, column }) => (line - start.line || column - start.column) >= 0);
  const last = tokens.findLastIndex(({ line, column }) => line > 0 && (line - end.line || column - end.column) < 0);
  return first === -1 ? undefined : { start: first, end: Math.max(first, last) + 1 };
}

export function subjectKeyOf(outline: Outline, code: TokenRange, subject: Subject): string {
  const own = tokensOfSubject(outline, subject);
  return keyOf(subject, own && [own.start - code.start, own.end - code.start]);
}

function keyOf(
  { rule, source, findingKind }: Pick<Subject, 'rule' | 'source' | 'findingKind'>,
  range: readonly [number, number] | undefined,
): string {
  return hash([findingKind ?? rule, source ?? '', range], SUBJECT_HASH);
}

/** Whether the place was cited for a subject of this rule and source. The key also hashes the subject's length, so each is tried. */
export function citesSubjectOf({ digest = '' }: Citation, kind: Pick<Subject, 'rule' | 'source' | 'findingKind'>): boolean {
  const parsed = parseDigest(digest);
  if (parsed === undefined) return false;
  const start = parsed.first.token;
  const longest = Math.min(parsed.length - start, MAX_SUBJECT_TOKENS);
  for (let length = 1; length <= longest; length += 1) if (keyOf(kind, [start, start + length]) === parsed.subjectKey) return true;
  return false;
}

export function startsIn(outline: Outline, lines: TokenRange, subject: Subject): boolean {
  const own = tokensOfSubject(outline, subject);
  return own !== undefined && lines.start <= own.start && own.start < lines.end;
}

/** Whether the subject has the rule and the length of the one that was cited. */
export function keepsLength(outline: Outline, { first, subjectKey }: Digest, subject: Subject): boolean {
  const own = tokensOfSubject(outline, subject);
  // The code before the lines may have grown, so the key is computed at the recorded distance.
  return own !== undefined && subjectKeyOf(outline, { ...own, start: own.start - first.token }, subject) === subjectKey;
}

export function subjectIdOf(fingerprint: string): string {
  return hash(fingerprint, SUBJECT_HASH);
}
