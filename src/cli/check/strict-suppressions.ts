import type { Analysis } from '../../engine/result.ts';
import { toWarnings } from '../../report/index.ts';
import type { Io } from '../io.ts';

interface Flags {
  readonly strictSuppressions?: boolean;
  readonly quiet?: boolean;
}

/** The warnings that `--strict-suppressions` fails on. */
export function faultyComments({ warnings }: Analysis, { strictSuppressions }: Flags): Analysis['warnings'] {
  return strictSuppressions ? warnings.filter(({ about }) => about === 'suppression') : [];
}

/** Says why `--strict-suppressions` fails the run, even under `--quiet`. */
export async function warnOfFaultyComments(analysis: Analysis, flags: Flags, io: Io): Promise<void> {
  const problems = faultyComments(analysis, flags);
  if (problems.length === 0) return;
  await io.stderr.write(toWarnings(flags.quiet ? problems : [], ['--strict-suppressions fails on the warnings about ignore comments']));
}
