/** Words survive formatting and need no parser, so they select the few files that are worth parsing. */
import { SHORT_HASH } from './digest.ts';

const FNV_OFFSET = 0x811c9dc5;
const FNV_PRIME = 0x01000193;

export function wordsIn(text: string): ReadonlySet<string> {
  return new Set(text.toLowerCase().match(/\b[a-z_]\w{2,}/g));
}

/** The upper 16 bits of FNV-1a. SHA-256 is too slow for every word of a repository. */
function hashWord(word: string): number {
  let value = FNV_OFFSET;
  for (let index = 0; index < word.length; index += 1) value = Math.imul(value ^ word.charCodeAt(index), FNV_PRIME);
  return value >>> 16;
}

/** The hashes of the longest words, which tend to be the rarest. */
export function sampleWords(words: readonly string[], count: number): readonly string[] {
  return words
    .toSorted((a, b) => b.length - a.length || (a < b ? -1 : 1))
    .slice(0, count)
    .map((word) => hashWord(word).toString(16).padStart(SHORT_HASH, '0'));
}

/** Returns a function that counts how many words of a sample the text has. It does not keep the text. */
export function wordCounter(text: string): (sample: readonly string[]) => number {
  const hashes = new Uint16Array([...wordsIn(text)].map(hashWord));
  return (sample) => sample.filter((word) => hashes.includes(Number.parseInt(word, 16))).length;
}
