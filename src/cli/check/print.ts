/** The last step of `check`: writes the report, the warnings and the verdict. */
import { compareForMeeting } from '../../../rules/shared/hotspots/meeting-order.ts';
import { installedFile } from '../../discover/index.ts';
import type { Analysis } from '../../engine/result.ts';
import { newerMajorNotes } from '../../engine/version-notes.ts';
import {
  toCompact,
  toGithub,
  toGitlab,
  toJobSummary,
  toJson,
  toSarif,
  toTerminal,
  toVerdict,
  toWarnings,
  type CheckReport,
  type Outcome,
} from '../../report/index.ts';
import { wantsColours } from '../colours.ts';
import { warnIfIncomplete } from '../completeness.ts';
import { deliver } from '../deliver.ts';
import { warnIfEmpty } from '../empty-run.ts';
import { forFormat } from '../escaped-output.ts';
import { eslintNote } from '../eslint-note.ts';
import type { Io } from '../io.ts';
import { launcherIn } from '../launcher.ts';
import { rulePage } from '../rule-page.ts';
import { terminalWidth } from '../terminal-width.ts';
import { strictInputFailures } from '../threshold.ts';
import { buildCheckReport, detailsOf } from './build-check-report.ts';
import type { CheckOptions } from './check-options.ts';
import type { Input } from './choose-input.ts';
import type { Compared } from './compare-with-before.ts';
import type { Decision } from './decide.ts';
import { gitPrefix } from './git.ts';
import { onlyFileOf } from './only-file.ts';
import { frameSource } from './frame-source.ts';
import { sourceReader } from './source-reader.ts';
import { warnOfFaultyComments } from './strict-suppressions.ts';
import { fromDirectory } from './verdict.ts';

export async function print(input: Input, compared: Compared, decision: Decision, io: Io): Promise<void> {
  const { options, sources } = input;
  const { format, output, quiet = false, summaryFile } = options;
  const { outcome, whyEmpty } = decision;
  const report = reportOf(input, compared, decision);
  const text = render(report, input, compared, outcome, io);
  const hasVerdict = format === 'terminal' && !quiet;
  const saysWhyEmpty = hasVerdict && output === undefined && report.summary.filesJudged === 0;
  const verdict = hasVerdict ? toVerdict({ ...outcome, ...(saysWhyEmpty && { whyEmpty }) }, terminalStyle(options, io)) : '';
  await deliver(output === undefined ? text : text + verdict, output, forFormat(io, format));
  if (summaryFile !== undefined) await deliver(toJobSummary(report, forCi(outcome, options, io)), summaryFile, io);
  await io.stderr.write(
    quiet
      ? toWarnings(essentialWarnings(compared, options), compared.placeNotes)
      : toWarnings(report.warnings, [...report.notes, ...eslintNote(sources.root)]),
  );
  if (!saysWhyEmpty) await warnIfEmpty(whyEmpty, io);
  await warnOfFaultyComments(compared.analysis, options, io);
  // After the warnings, so that it is the last thing on the screen.
  if (output === undefined && verdict !== '') await deliver(verdict, undefined, forFormat(io, format));
  const saysIncomplete = output === undefined && (hasVerdict || format === 'github');
  if (!saysIncomplete) await warnIfIncomplete(outcome.incomplete, io);
}

function reportOf({ options, subset }: Input, compared: Compared, { outcome: { incomplete }, whyEmpty }: Decision): CheckReport {
  const { analysis, leftOut, carriedOver, hotspots, hotspotNotes, places, placeNotes, recorded, baseWarnings } = compared;
  const { show = [], context: contexts, format } = options;
  const showsRisks = show.includes('risks');
  // The notes of the hotspots name the same mistakes.
  const riskWarnings = showsRisks || hotspotNotes.length === 0 ? recorded.warnings : [];
  const warnings = [...analysis.warnings, ...baseWarnings, ...riskWarnings];
  const notes = [...analysis.notes, ...newerMajorNotes(analysis.findings, analysis.newerMajors), ...hotspotNotes, ...placeNotes];
  const report = buildCheckReport({ ...analysis, warnings, notes }, { contexts, unknown: show.includes('unknown') });
  return {
    ...report,
    ...(carriedOver.length > 0 && { carriedOver }),
    ...((show.includes('hotspots') || format === 'compact') && { hotspots }),
    ...(places && { places }),
    ...(showsRisks && { reviewerRisks: recorded.risks }),
    ...(showsRisks && recorded.closed.length > 0 && { closedRisks: recorded.closed }),
    ...(recorded.warnings[0] && { risksError: recorded.warnings[0] }),
    summary: {
      ...report.summary,
      ...leftOut,
      hotspots: hotspots.length,
      ...(recorded.risks.length > 0 && { reviewerRisks: recorded.risks.length }),
      ...(subset && { stagedOnly: true }),
      ...(whyEmpty !== undefined && { nothingJudged: whyEmpty }),
      ...(incomplete && { incomplete }),
    },
  };
}

function render(report: CheckReport, input: Input, compared: Compared, outcome: Outcome, io: Io): string {
  const { given, options, sources, index } = input;
  const { root, buffers } = sources;
  const { analysis, whole, hotspots, baseWarnings } = compared;
  const { format, quiet = false, startedIn = io.cwd } = options;
  if (format === 'json') return toJson(report);
  if (format === 'compact') return toCompact(report, options.pathPrefix);
  if (format === 'md') return toJobSummary(report, forCi(outcome, options, io), { complete: true });
  if (format === 'github') {
    const warnings = baseWarnings.map(({ message }) => `::warning::${message}\n`).join('');
    return warnings + toGithub(report, forCi(outcome, options, io), gitPrefix(root), launcherIn(startedIn));
  }
  if (format === 'gitlab') return toGitlab(report, gitPrefix(root));
  const source = sourceReader(root, buffers, index);
  if (format === 'sarif') {
    const pathPrefix = options.sarifGitRoot ? gitPrefix(root) : '';
    return toSarif(report, rulePage, { category: options.sarifCategory, omitSuppressed: options.sarifOmitSuppressed, pathPrefix, source });
  }
  return toTerminal(report, {
    ...terminalStyle(options, io),
    launcher: launcherIn(startedIn),
    quiet,
    long: options.long,
    foldsLow: options.failOn !== 'low' && outcome.failing.length > 0,
    blocks: outcome.failing.length > 0,
    details: detailsOf(analysis),
    unsupportedTypes: analysis.unsupportedTypes,
    source: frameSource(source, io),
    openHotspots: hotspots.toSorted(compareForMeeting),
    // `explain` reads the work tree, so it cannot speak for staged text.
    onlyFile: index || options.pathPrefix !== undefined ? undefined : onlyFileOf(whole, given, sources, io.cwd),
    silencePage: installedFile('docs/troubleshooting.md'),
  });
}

function forCi(outcome: Outcome, { startedIn }: CheckOptions, { cwd }: Io): Outcome {
  return fromDirectory(outcome, gitPrefix(startedIn ?? cwd));
}

function terminalStyle({ output }: CheckOptions, io: Io): { readonly colours: boolean; readonly width: number | undefined } {
  return output === undefined ? { colours: wantsColours(io), width: terminalWidth(io) } : { colours: false, width: undefined };
}

/** What `--quiet` still prints: the analyser's own faults, why a file was not checked in full, and the warnings that fail the run. */
function essentialWarnings({ analysis, baseWarnings, recorded }: Compared, { strictInput, show }: CheckOptions): Analysis['warnings'] {
  const fatal = strictInputFailures(analysis, strictInput).filter(({ internal }) => !internal);
  const incomplete = new Set(analysis.notCheckedInFull);
  const gaps = analysis.warnings.filter(({ internal, path, about }) => internal === true || (incomplete.has(path) && about === undefined));
  return [...new Set([...fatal, ...gaps]), ...baseWarnings, ...(show?.includes('risks') ? recorded.warnings : [])];
}
