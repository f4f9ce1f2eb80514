import { readFileSync } from 'node:fs';
import { installedFile } from '../../discover/index.ts';
import type { Io } from '../io.ts';
import { selectPaths } from '../select-paths.ts';
import { withLocalCommands } from './local-commands.ts';

const FILES = { guide: 'SKILL.md', recording: 'recording.md', update: 'update.md' } as const;

export type GuidePart = keyof typeof FILES;

interface GuidePage {
  /** With its delimiters; empty if there is none. */
  readonly frontMatter: string;
  readonly body: string;
}

/** One page of the reviewer's guide that this package ships. */
export function readGuide(part: GuidePart): GuidePage {
  const text = readFileSync(installedFile(`docs/design-review/${FILES[part]}`), 'utf8').replaceAll('\r\n', '\n');
  const frontMatter = /^---\n.*?\n---\n/s.exec(text)?.[0] ?? '';
  return { frontMatter, body: text.slice(frontMatter.length).trimStart() };
}

/** `fallacies skill --print`. */
export function printGuide(part: GuidePart, given: string | undefined, { cwd, stdout }: Io): Promise<void> {
  const { root } = selectPaths([given ?? '.'], cwd, { ownRoot: true });
  return stdout.write(withLocalCommands(readGuide(part).body, root));
}
