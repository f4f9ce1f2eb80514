/** From cited lines to the code that their digest covers, and back. */
import { hash, type Anchor, type Digest } from './digest.ts';
import { hull, type Outline, type TokenRange } from './outline/outline.ts';

const HINT_TOKENS = 12;

/** The tokens that start on a line. Where none does: the token that spans the line, else the next, else the last. */
export function tokensOnLine({ tokens }: Outline, line: number): TokenRange | undefined {
  const start = tokens.findIndex((token) => token.line === line);
  if (start !== -1) return { start, end: tokens.findLastIndex((token) => token.line === line) + 1 };
  const next = tokens.findIndex(({ endLine }) => endLine >= line);
  const nearest = next === -1 ? tokens.findLastIndex((token) => token.line > 0) : next;
  return nearest === -1 ? undefined : { start: nearest, end: nearest + 1 };
}

/** The smallest unit that holds all these tokens, or else all the units that hold some. */
export function codeAround({ units }: Outline, cited: TokenRange): TokenRange {
  const touched = units.filter(({ start, end, isInline = false }) => !isInline && start < cited.end && cited.start < end);
  const [smallest] = touched
    .filter(({ start, end }) => start <= cited.start && cited.end <= end)
    .sort((a, b) => a.end - a.start - (b.end - b.start));
  return smallest ?? hull([cited, ...touched]);
}

export function anchorAt({ tokens }: Outline, code: TokenRange, token: number, line: number): Anchor {
  return { token: token - code.start, lines: line - (tokens[token]?.line ?? line) };
}

/** The line that an anchor stands for today. */
export function lineOf({ tokens }: Outline, code: TokenRange, anchor: Anchor): number {
  return Math.max(1, (tokens[code.start + anchor.token]?.line ?? 1) + anchor.lines);
}

export function hintAt({ tokens }: Outline, token: number): string {
  return hash(tokens.slice(token, token + HINT_TOKENS).map(({ text }) => text));
}

/** What stands for a cited line that is not found again: the start of the code, or the line as far into it as the cited one was. */
export type Fallback = 'start' | 'same-offset';

/** The cited line within code that was edited: the nearest that starts alike, or else the fallback. */
export function lineInEdited(outline: Outline, { start, end }: TokenRange, { first, hint }: Digest, fallback: Fallback): number {
  const inOrder = outline.tokens
    .slice(start, end)
    .map(({ line }, offset) => ({ line, offset }))
    .filter(({ line }) => line > 0);
  const byDistance = inOrder.toSorted((a, b) => Math.abs(a.offset - first.token) - Math.abs(b.offset - first.token));
  const [substitute] = fallback === 'start' ? inOrder : byDistance;
  return (byDistance.find(({ offset }) => hintAt(outline, start + offset) === hint) ?? substitute)?.line ?? 1;
}
