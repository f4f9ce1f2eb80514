import { visible } from '../../base/visible.ts';
import { count } from '../markdown-text.ts';
import type { CheckReport } from './check-report.ts';

/** Reasons whose key does not explain itself. */
const REASONS: Readonly<Record<string, string>> = {
  ignored: 'ignored by settings',
  unsupported: 'of an unsupported type',
  link: 'behind a broken or outside link',
  inPart: 'not checked in full',
};

/**
 * The totals of a check, below a line each for the routes not followed and the files not judged, if there are any.
 * `printed` counts the hotspots above it. A run that judged no file has no totals, since its verdict says that.
 */
export function summaryLine(report: CheckReport, printed = report.hotspots?.length ?? 0, unsupportedTypes: readonly string[] = []): string {
  const { notFollowed, filesJudged } = report.summary;
  if (filesJudged === 0) return risksText(report);
  return [
    notFollowed === undefined ? '' : `Not followed: ${visible(notFollowed)}`,
    notJudgedText(report.summary, unsupportedTypes),
    [totals(report, printed), risksText(report)].filter(Boolean).join('; ') + placesText(report),
  ]
    .filter((line) => line !== '')
    .join('\n');
}

function notJudgedText(
  { filesNotJudged = {}, filesJudgedInPart: inPart }: CheckReport['summary'],
  unsupportedTypes: readonly string[],
): string {
  const reasons = Object.entries({ ...filesNotJudged, ...(inPart !== undefined && { inPart }) }).sort(([, a], [, b]) => b - a);
  if (reasons.length === 0) return '';
  const total = reasons.reduce((sum, [, files]) => sum + files, 0);
  const types = unsupportedTypes.length === 0 ? '' : ` (${unsupportedTypes.map(visible).join(', ')})`;
  const listed = reasons
    .map(([reason, files]) => `${files} ${REASONS[reason] ?? reason}${reason === 'unsupported' ? types : ''}`)
    .join(', ');
  return `${count(total, 'file')} not judged: ${listed}`;
}

/** `12 high, 3 medium in 9 files; 41 places that the rules could not decide: --show unknown`. */
function totals({ summary, unknown }: CheckReport, printed: number): string {
  const { suppressed, baselined = 0, preexisting = 0, unchanged = 0, internalFaults = 0 } = summary;
  return [
    foundText(summary),
    summary.stagedOnly ? 'only staged files judged' : '',
    internalFaults > 0 ? `${count(internalFaults, 'internal fault')}: findings may be missing` : '',
    suppressed > 0 ? `${suppressed} suppressed` : '',
    baselined > 0 ? `${baselined} in the baseline` : '',
    preexisting > 0 ? `${preexisting} in the merge base` : '',
    unchanged > 0 ? `${unchanged} in unchanged files` : '',
    hotspotsText(summary.hotspots ?? 0, printed),
    unknownText(summary.unknown, unknown !== undefined),
  ]
    .filter((text) => text !== '')
    .join('; ');
}

function foundText(summary: CheckReport['summary']): string {
  const { findings, filesWithFindings, filesJudged, filesJudgedInPart = 0, baselined = 0, preexisting = 0 } = summary;
  const counts = Object.entries(findings)
    .filter(([, found]) => found > 0)
    .map(([severity, found]) => `${found} ${severity}`);
  if (counts.length === 0)
    return `no ${baselined + preexisting > 0 ? 'new ' : ''}findings in ${count(filesJudged - filesJudgedInPart, 'file')}`;
  return `${counts.join(', ')} in ${count(filesWithFindings, 'file')}`;
}

function hotspotsText(hotspots: number, printed: number): string {
  if (hotspots === 0) return '';
  return `${count(hotspots, 'open hotspot')} for a person to judge${printed >= hotspots ? '' : ': --show hotspots'}`;
}

/** Risks are counted even where no file is judged. */
function risksText({ summary: { reviewerRisks: risks = 0 }, reviewerRisks: listed, risksError }: CheckReport): string {
  if (risksError) return 'recorded risks could not be read';
  return risks === 0 ? '' : `${count(risks, 'recorded risk')}${listed ? '' : ': --show risks'}`;
}

function placesText({ places }: CheckReport): string {
  if (places === undefined) return '';
  const reopened = places.filter((place) => place.reopened).length;
  const added = `; ${count(places.length - reopened, 'new hotspot')} for the review in the changed files`;
  return reopened === 0 ? added : `${added}; ${count(reopened, 'hotspot')} reopened`;
}

function unknownText(unknown: number, shown: boolean): string {
  if (unknown === 0) return '';
  return `${count(unknown, 'place')} that the rules could not decide${shown ? '' : ': --show unknown'}`;
}
