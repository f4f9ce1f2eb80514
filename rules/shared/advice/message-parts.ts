import type { Note } from '../../../src/link/program-facts.ts';

/** A message in parts, so that a report can lay it out without splitting text. Code is in backticks. */
export interface MessageParts {
  /** Names the fault, and can stand alone. */
  readonly what: string;
  /** What the fault costs. */
  readonly why: string;
  /** One action. */
  readonly fix: string;
  /** Cautions for this site, one sentence each and the most serious first. Absent if there are none. */
  readonly notes?: readonly string[];
  /** A short label for each of `notes`. */
  readonly tags?: readonly string[];
}

/** A message with its parts. Those of a report stored by an earlier release have only the whole text. */
export interface Worded extends Partial<MessageParts> {
  readonly message: string;
}

/** The parts, and the whole text that they make. */
export function worded({ what, why, fix }: MessageParts, cautions: readonly Note[]): Worded {
  const notes = cautions.map(({ text }) => text);
  const message = [what, why, fix, ...notes].join(' ');
  return { message, what, why, fix, ...(notes.length > 0 && { notes, tags: cautions.map(({ tag }) => tag) }) };
}

/** Only the message and its parts, to copy them to another record. */
export function wordsOf({ message = '', what, why, fix, notes, tags }: Partial<Worded>): Worded {
  const parts = what !== undefined && why !== undefined && fix !== undefined && { what, why, fix };
  return { message, ...parts, ...(notes && tags && { notes, tags }) };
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
