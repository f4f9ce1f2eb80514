import type { Question, Report } from '../question.ts';

/** From the linter: the run is over. From the thread: it answers no more. */
export const END = 'end';

/** From the linter: it waits for an answer, or has taken one that was made ahead and is now at that path. */
export type Request = { readonly question: Question } | { readonly at: string } | typeof END;

export type Reply = Answer | typeof END;

export interface Answer {
  readonly to: Subject;
  readonly reports: readonly Report[];
  /** False: made ahead, for the file as it is on disk. */
  readonly isAsked: boolean;
}

/** Everything that a question consists of: equal subjects have equal answers. */
export interface Subject {
  readonly key: string;
  readonly text: string;
}

export function subjectOf({ file: { root, path, buffer: { text, ...form } }, setup }: Question): Subject {
  return { key: JSON.stringify([root, path, form, setup]), text };
}
