import { redactedInPlace } from '../../../checklist/citations/redact/index.ts';
import type { Io } from '../io.ts';

type Reader = (path: string) => string | undefined;

/** The texts that code frames quote. A CI log is kept and widely read, so there they hide what the review's excerpts hide. */
export function frameSource(read: Reader, { env }: Io): Reader {
  if (!env.CI) return read;
  const texts = new Map<string, string | undefined>();
  return (path) =>
    texts.getOrInsertComputed(path, () => {
      const text = read(path);
      return text === undefined ? undefined : redactedInPlace(path, text);
    });
}
