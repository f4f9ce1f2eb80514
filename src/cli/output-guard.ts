import path from 'node:path';
import type { Command } from 'commander';
import { InputError } from '../base/input-error.ts';
import type { Io } from './io.ts';

interface FileOptions {
  readonly output?: string;
  readonly summaryFile?: string;
  readonly config?: string;
  readonly manifests?: readonly string[];
}

/** Throws before a command runs if one of its reports would replace a protected file. */
export async function guardOutputs(command: Command, { cwd }: Io): Promise<void> {
  const { output, summaryFile, config, manifests = [] } = command.opts<FileOptions>();
  const inputs = [...command.args, ...manifests, config].flatMap((input) => (input === undefined ? [] : path.resolve(cwd, input)));
  for (const [flag, file] of Object.entries({ '--output': output, '--summary-file': summaryFile })) {
    if (file === undefined) continue;
    const { whyProtected } = await import('./protected-files.ts');
    let reason: string | undefined;
    try {
      reason = whyProtected(path.resolve(cwd, file), inputs);
    } catch (error) {
      throw new InputError(`${file} cannot be written: ${(error as Error).message}`);
    }
    if (reason !== undefined) throw new InputError(`${flag} would overwrite ${file} (${reason}); choose another file`);
  }
}
