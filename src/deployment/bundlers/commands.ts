/** Reads the builds that a package script gives on the command line of esbuild, tsup or Rollup. */
import { splitCommand } from '../container.ts';
import type { Build, Input } from './build.ts';

const BUNDLER = /^(?:esbuild|tsup|tsup-node|rollup)$/;
const SOURCE = /\.[cm]?[jt]sx?$/;
const TAKES_FILE = /^(?:-[oc]|--(?:file|config|inject|entryFileNames))$/;

export function commandBuilds(script: string): readonly Build[] {
  return script
    .split(/[;&|\n]/)
    .map(splitCommand)
    .flatMap((command) => {
      const start = command.findIndex((word) => BUNDLER.test(word));
      if (start === -1) return [];
      const words = command.slice(start + 1);
      const parts = words.flatMap((word) => word.split('='));
      const option = (...flags: string[]): string | undefined => parts.find((_, index) => flags.includes(parts[index - 1] ?? ''));
      return {
        inputs: words.flatMap((word, index) => inputOf(word, words[index - 1] ?? '') ?? []),
        outFile: option('--outfile', '--file', '-o'),
        outDir: option('--outdir', '--out-dir', '--dir', '-d'),
        outBase: option('--outbase'),
        template: option('--entry-names', '--entryFileNames') ?? (command[start] === 'rollup' ? '[name]' : undefined),
      };
    });
}

/** `a.ts`, `name=a.ts`, and tsup's `--entry.name a.ts`. */
function inputOf(word: string, previous: string): Input | undefined {
  if (!SOURCE.test(word) || TAKES_FILE.test(previous)) return undefined;
  const joined = previous.startsWith('--entry.') && !previous.includes('=') ? `${previous}=${word}` : word;
  const [path = '', name] = joined
    .replace(/^--(?:entry[.=]|input=)/, '')
    .split('=')
    .reverse();
  return (name ?? path).startsWith('-') ? undefined : { name, path };
}
