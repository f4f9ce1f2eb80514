/** Finds the source files in the commands of a project. */
import { parseManifest, valuesAt } from './manifest-values.ts';

/** The files that hold commands. */
export const COMMAND_FILE = /^(?:package\.json|deno\.jsonc?|Dockerfile|Procfile)$/;

const COMMAND_KEYS: readonly string[] = ['scripts.*', 'tasks.*', 'tasks.*.command'];
const PRELOAD_FLAG = /^(?:-r|--(?:preload|require|import))$/;

/** The first source file of each command that matches `launcher`, as written. `name` and `text` are those of a `COMMAND_FILE`. */
export function launchedFiles(name: string, text: string, launcher: RegExp): readonly string[] {
  if (!/bun|serve\b/.test(text)) return [];
  const data = name.includes('.json') ? parseManifest(name, text) : undefined;
  const lines = data === undefined ? text.split('\n') : COMMAND_KEYS.flatMap((key) => valuesAt(data, key));
  return lines
    .flatMap((line) => (typeof line === 'string' && !line.startsWith('#') ? line.split(/[;&|]/) : []))
    .flatMap((command) => {
      const words =
        command
          .replace(/[\s"'[\],]+/g, ' ')
          .split(launcher)[1]
          ?.split(' ') ?? [];
      return words.find((word, index) => /^[^-].*\.[cm]?[jt]sx?$/.test(word) && !PRELOAD_FLAG.test(words[index - 1] ?? '')) ?? [];
    });
}
