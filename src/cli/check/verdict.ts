import path from 'node:path';
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { relative } from '../../discover/index.ts';
import { isCall } from '../../engine/call-results.ts';
import type { Analysis } from '../../engine/result.ts';
import type { Outcome, WaysOut } from '../../report/index.ts';
import type { Session } from '../session.ts';
import { failing, failsStrictInput } from '../threshold.ts';
import { commandsFor, hasBaselineFile } from '../ways-out.ts';
import type { CheckOptions } from './check-options.ts';
import { faultyComments } from './strict-suppressions.ts';

interface Run extends Pick<Session, 'io' | 'config'>, Pick<Outcome, 'incomplete'> {
  readonly root: string;
  /** The paths on the command line. */
  readonly given: readonly string[];
  /** What `--fail-on-empty` fails on. */
  readonly isEmpty: boolean;
  /** The fingerprints of the findings whose entry accepts nothing, so that the baseline is no way out. */
  readonly spent: ReadonlySet<string>;
}

/** Whether a check fails, and how to make it pass. */
export function outcomeOf(analysis: Analysis, options: CheckOptions, run: Run): Outcome {
  const { failOn, failOnEmpty, strictInput, newSince, baseline } = options;
  const { root, isEmpty, incomplete } = run;
  const otherFailures = [
    ...(isEmpty && failOnEmpty && incomplete === undefined ? ['no file was judged, which --fail-on-empty forbids'] : []),
    ...(failsStrictInput(analysis, strictInput) ? ['some input could not be read in full, which strict input forbids'] : []),
    ...(faultyComments(analysis, options).length > 0 ? ['some ignore comments are faulty, which --strict-suppressions forbids'] : []),
  ];
  const isOfChanges = options.changed !== undefined || options.stagedOnly === true;
  const isFiltered = newSince !== undefined || (baseline && hasBaselineFile(root));
  return {
    failOn,
    failing: failing(analysis.findings, failOn),
    otherFailures,
    judgedNothing: !analysis.files.some(({ judged }) => judged),
    incomplete,
    isFiltered,
    isOfChanges,
    // No other command can reach text that is not on disk.
    waysOut: options.stdin ? (): WaysOut => ({}) : waysOutOf(options, run, isFiltered || isOfChanges),
  };
}

function waysOutOf(options: CheckOptions, run: Run, isFiltered: boolean): Outcome['waysOut'] {
  const { baseline, newSince, staged = false, startedIn: cwd = run.io.cwd } = options;
  const { root, config, spent } = run;
  const commands = commandsFor({ root, cwd, given: typedPaths(options, run), config, options });
  // A team that gates on changes alone has no use for a first baseline.
  const offersBaseline = baseline && (hasBaselineFile(root) || !(isFiltered || staged));
  const isOnlyOfComparison = (finding: Finding): boolean => newSince !== undefined && isCall(finding);
  return (findings) => {
    const reachable = findings.filter((finding) => !isOnlyOfComparison(finding));
    const canBeAccepted = reachable.length === findings.length && !findings.some(({ fingerprint }) => spent.has(fingerprint));
    return {
      preview: commands.preview(reachable),
      baseline: offersBaseline && canBeAccepted ? commands.baseline(findings) : undefined,
      needsStaging: staged,
    };
  };
}

/** With `--all-roots`, each root is checked from its own directory, and is given the roots inside it as exclusions. */
function typedPaths({ startedIn }: CheckOptions, { root, given }: Run): readonly string[] {
  if (startedIn === undefined) return given;
  const typed = (name: string): string => relative(startedIn, path.join(root, name)) || '.';
  return [typed(''), ...given.map((exclusion) => `!${typed(exclusion.slice(1))}`)];
}

/** For CI, whose reader does not know where the run started. `directory` is that path from the git root. */
export function fromDirectory(outcome: Outcome, directory: string): Outcome {
  return { ...outcome, waysOut: (findings) => ({ ...outcome.waysOut(findings), directory }) };
}
