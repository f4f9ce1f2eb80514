/** Writes text back in the encoding that it was read from. */
export type Encoder = (text: string) => Buffer;

const ENCODERS: readonly Encoder[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(`\uFEFF${text}`),
  (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
];

/** The encoder that turns the text into these bytes, if there is one. */
export function encoderOf(text: string, bytes: Buffer): Encoder | undefined {
  return ENCODERS.find((encode) => encode(text).equals(bytes));
}
