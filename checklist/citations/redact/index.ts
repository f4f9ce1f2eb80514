/**
 * Removes what could be a credential from source text. A password can be any string in any position, so this works
 * from an allowlist: comments and literals are hidden unless their form is known to be harmless.
 */
import type { KnownLiteral } from '../../../src/link/program-facts.ts';
import { redactManifest } from './manifest.ts';
import { maskScript } from './mask.ts';
import { redactScript } from './script.ts';
import { closerLength, tokensOf } from './tokens.ts';

/** The redacted lines of a file, or undefined for a kind of file that cannot be redacted. */
export function redactedLines(path: string, source: string, known: readonly KnownLiteral[] = []): readonly string[] | undefined {
  if (/\.(?:ya?ml|tf)$/.test(path)) return redactManifest(source.split(/\r\n?|\n/));
  const tokens = tokensOf(path, source);
  return tokens && redactScript(source, tokens, known).join('').split('\n');
}

/** The lines of a script with only likely secrets masked. A manifest is still redacted, because its secrets have arbitrary names. */
export function maskedLines(path: string, source: string): readonly string[] | undefined {
  const tokens = tokensOf(path, source);
  return tokens === undefined ? redactedLines(path, source) : maskScript(path, tokens).split('\n');
}

/** A script with `*` for each character that its excerpts would hide, so that every offset holds. Undefined if it cannot be redacted. */
export function redactedInPlace(path: string, source: string): string | undefined {
  const tokens = tokensOf(path, source);
  const shown = tokens && redactScript(source, tokens, []);
  const parts = tokens?.map((token, index) => {
    const text = source.slice(token.start, token.end);
    if (shown?.[index] === token.value) return text;
    const closer = closerLength(token);
    const [from, to] = closer === undefined ? [token.type.endsWith('Comment') ? 2 : 0, text.length] : [1, text.length - closer];
    return text.slice(0, from) + text.slice(from, to).replaceAll(/./g, '*') + text.slice(to);
  });
  return parts?.join('');
}
