/** A message in parts, so that a report can lay it out without splitting text. */
export interface MessageParts {
  /** Names the fault, and can stand alone. */
  readonly what: string;
  /** What the fault costs. */
  readonly why: string;
  /** What to write instead. */
  readonly fix: string;
}

/** A message with its parts. Those of a report stored by an earlier release have only the whole text. */
export interface Worded extends Partial<MessageParts> {
  readonly message: string;
}

/** The parts, and the whole text that they make. */
export function worded(parts: MessageParts): Worded {
  return { message: [parts.what, parts.why, parts.fix].join(' '), ...parts };
}

/** Only the message and its parts, to copy them to another record. */
export function wordsOf({ message = '', what, why, fix }: Partial<Worded>): Worded {
  return { message, ...(what !== undefined && { what }), ...(why !== undefined && { why }), ...(fix !== undefined && { fix }) };
}

/** The same message, with a label before its first part. */
export function labelled(label: string, source: Partial<Worded>): Worded {
  const words = wordsOf(source);
  return { ...words, message: `${label}: ${words.message}`, ...(words.what !== undefined && { what: `${label}: ${words.what}` }) };
}

/** What is wrong, or the whole text if it has no parts. */
export function whatOf({ what, message = '' }: Partial<Worded>): string {
  return what ?? message;
}
