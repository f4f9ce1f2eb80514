import { countSeverities, groupByFix } from '../../../checklist/index.ts';
import type { FileContext, Finding, Judgement } from '../../../rules/shared/core/finding.ts';
import type { Analysis } from '../../engine/result.ts';
import type { CauseGroup, CheckReport, FindingDetails, UnknownSite } from '../../report/index.ts';
import { groupBy } from '../../base/group-by.ts';
import { homepage, name, version } from '../../base/tool.ts';
import { ruleInfos } from '../rule-info.ts';

/** The findings of an analysis as reports take them. */
export function buildCheckReport(
  analysis: Analysis,
  { contexts, unknown }: { readonly contexts: readonly FileContext[]; readonly unknown: boolean },
): CheckReport {
  const { findings, judgements, files, notCheckedInFull = [] } = analysis;
  const filesJudgedInPart = files.filter(({ judged, path }) => judged && notCheckedInFull.includes(path)).length;
  const open = findings.filter(({ suppression }) => !suppression);
  const unknownSites = judgements.flatMap((judgement): UnknownSite[] => {
    const {
      verdict,
      rule,
      reason = '',
      location: { path, start },
    } = judgement;
    return verdict === 'unknown' ? [{ path, line: start.line, column: start.column, rule, reason }] : [];
  });
  const internalFaults = analysis.warnings.filter(({ internal }) => internal).length;
  return {
    $schema: `${homepage}/schema/findings.schema.json`,
    version: 1,
    tool: { name, version, homepage },
    contexts,
    rules: ruleInfos().filter(({ id }) => analysis.rules.includes(id)),
    findings,
    causes: causesOf(analysis, open),
    ...(unknown && { unknown: unknownSites }),
    summary: {
      findings: countSeverities(open),
      suppressed: findings.length - open.length,
      filesWithFindings: new Set(open.map(({ location }) => location.path)).size,
      filesRead: files.length,
      filesJudged: files.filter(({ judged }) => judged).length,
      ...(analysis.notJudged && { filesNotJudged: analysis.notJudged }),
      ...(notCheckedInFull.length > 0 && { notCheckedInFull }),
      ...(filesJudgedInPart > 0 && { filesJudgedInPart }),
      ...(analysis.notFollowed !== undefined && { notFollowed: analysis.notFollowed }),
      unknown: unknownSites.length,
      ...(internalFaults > 0 && { internalFaults }),
    },
    warnings: analysis.warnings,
    notes: analysis.notes,
  };
}

function causesOf({ findings, judgements }: Analysis, open: readonly Finding[]): readonly CauseGroup[] {
  const positions = new Map(findings.map((finding, index) => [finding, index]));
  return groupByFix(open, judgements).map(({ findings: group, shared }) => ({
    findings: group.flatMap((finding) => positions.get(finding) ?? []),
    ...(shared && { shared: { path: shared.path, line: shared.start.line, column: shared.start.column } }),
  }));
}

/** The judgement behind each finding. */
export function detailsOf({ findings, judgements }: Analysis): FindingDetails {
  const keyOf = ({ rule, messageId, location: { path, start, end } }: Finding | Judgement): string =>
    [rule, messageId, path, start.offset, end.offset].join('\n');
  const broken = groupBy(
    judgements.filter(({ verdict }) => verdict === 'breaks'),
    keyOf,
  );
  return new Map(findings.map((finding) => [finding, broken.get(keyOf(finding))?.[0] ?? {}]));
}
