/** Quotes one argument of a command that is printed for a POSIX shell. */
export function shellWord(text: string): string {
  return /^[\w./,-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
