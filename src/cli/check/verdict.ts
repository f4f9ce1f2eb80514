import type { Analysis } from '../../engine/result.ts';
import { toVerdict } from '../../report/index.ts';
import { wantsColours } from '../colours.ts';
import { hasBaselineFile, selectionFlags } from '../outcome.ts';
import type { Session } from '../session.ts';
import { terminalWidth } from '../terminal-width.ts';
import { failing, failsStrictInput } from '../threshold.ts';
import type { CheckOptions } from './run-check.ts';
import { faultyComments } from './strict-suppressions.ts';

interface Run extends Pick<Session, 'io' | 'config'> {
  readonly root: string;
  /** The paths on the command line. */
  readonly given: readonly string[];
  readonly judgedNothing: boolean;
}

/** The last lines of a check. Empty for the formats that programs read. */
export function verdictOf(analysis: Analysis, options: CheckOptions, { io, config, root, given, judgedNothing }: Run): string {
  const { format, quiet, failOn, failOnEmpty, strictInput, newSince, baseline, output, pathPrefix = '' } = options;
  if (format !== 'terminal' || quiet) return '';
  const findings = failing(analysis.findings, failOn);
  const otherFailures = [
    ...(judgedNothing && failOnEmpty ? ['no file was judged, which --fail-on-empty forbids'] : []),
    ...(failsStrictInput(analysis, strictInput) ? ['some input could not be read in full, which strict input forbids'] : []),
    ...(faultyComments(analysis, options).length > 0 ? ['some ignore comments are faulty, which --strict-suppressions forbids'] : []),
  ];
  const isOfChanges = options.changed !== undefined || options.stagedOnly === true;
  // A baseline would accept the very change that is being checked.
  const isOfNewCode = isOfChanges || newSince !== undefined || options.staged === true || options.stdin === true;
  // `fix` cannot reach text that is not on disk.
  const editable = options.stdin ? [] : findings;
  const outcome = {
    failOn,
    failing: findings,
    otherFailures,
    judgedNothing,
    incomplete: analysis.notCheckedInFull?.length,
    isFiltered: newSince !== undefined || (baseline && hasBaselineFile(root)),
    isOfChanges,
    edits: {
      safe: editable.filter(({ suggestion }) => suggestion).length,
      unsafe: editable.filter(({ unsafeSuggestion }) => unsafeSuggestion).length,
    },
    flags: selectionFlags(options, config, io.cwd),
    paths: pathPrefix === '' && given.join() !== '.' ? given : [],
    directory: pathPrefix,
    offersBaseline: !isOfNewCode && !hasBaselineFile(root),
  };
  return toVerdict(outcome, {
    colours: output === undefined && wantsColours(io),
    width: output === undefined ? terminalWidth(io) : undefined,
  });
}
