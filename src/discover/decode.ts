import { isAscii, isUtf8 } from 'node:buffer';

export type Decoded =
  | { readonly text: string; /** Line of the first byte that is no UTF-8. */ readonly invalidAt?: number }
  /** It is no source text. */
  | { readonly refused: string };

const BINARY: Decoded = { refused: 'it is a binary file' };

/** The text of a source file, without byte-order mark. */
export function decodeSource(bytes: Buffer): Decoded {
  if (utf16Encoding(bytes) !== undefined) return { text: decodeText(bytes) };
  if (isBinary(bytes, STRAY)) return BINARY;
  // Most sources are, and are read faster as that.
  const ascii = isAscii(bytes);
  const text = stripMark(bytes.toString(ascii ? 'latin1' : 'utf8'));
  if (isMarkup(text)) return { refused: 'it is an XML document' };
  if (ascii || isUtf8(bytes)) return { text };
  return { text, invalidAt: text.slice(0, text.indexOf('\uFFFD')).split('\n').length };
}

/** The text of a file that is cited and not analysed, so it may be of any kind that is not binary. */
export function decodeCited(bytes: Buffer): Decoded {
  return utf16Encoding(bytes) === undefined && isBinary(bytes, Infinity) ? BINARY : { text: decodeText(bytes) };
}

/** Whether the text is an XML or HTML document, whatever its name: Qt's translations end in `.ts`. */
export function isMarkup(text: string): boolean {
  return /^\s*<(\?xml|!DOCTYPE)\b/i.test(text.slice(0, 200));
}

/** A stray zero has more than so many other bytes beside it. */
const AMONG = 10;
/** So many, in a text that is one otherwise: somebody separates the parts of a key with the character itself, and not with an escape. */
const STRAY = 8;

function isBinary(bytes: Buffer, mostZeros: number): boolean {
  return bytes.includes(0) && !hasStrayZeros(bytes, mostZeros);
}

function hasStrayZeros(bytes: Buffer, most: number): boolean {
  let count = 0;
  for (let at = bytes.indexOf(0); at !== -1; at = bytes.indexOf(0, at + 1)) if (++count > most) return false;
  return (
    count * AMONG <= bytes.length &&
    isUtf8(bytes) &&
    bytes.every((byte) => byte === 0 || byte >= 0x20 || (byte >= 0x09 && byte <= 0x0d) || byte === 0x1b)
  );
}

/** The text of a settings file, manifest or other data file: UTF-8, or UTF-16 with its byte-order mark. */
export function decodeText(bytes: Buffer): string {
  const encoding = utf16Encoding(bytes);
  return encoding === undefined ? stripMark(bytes.toString('utf8')) : new TextDecoder(encoding).decode(bytes);
}

function utf16Encoding(bytes: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  return bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : undefined;
}

function stripMark(text: string): string {
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
}
