import { countSeverities, groupByFix } from '../../../checklist/index.ts';
import type { FileContext, Finding, Judgement, TimeoutGroup } from '../../../rules/shared/core/finding.ts';
import type { Analysis } from '../../engine/result.ts';
import type { CauseGroup, CheckReport, UnknownSite } from '../../report/index.ts';
import { homepage, name, version } from '../../base/tool.ts';
import { ruleInfos } from '../rule-info.ts';

/** The findings of an analysis as reports take them. */
export function buildCheckReport(
  analysis: Analysis,
  { contexts, unknown }: { readonly contexts: readonly FileContext[]; readonly unknown: boolean },
): CheckReport {
  const { findings, judgements, files } = analysis;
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

/** The unsuppressed findings of a missing timeout, each with how it can be fixed together with others. */
export function timeoutGroupsOf({ findings, judgements }: Analysis): ReadonlyMap<Finding, TimeoutGroup> {
  const keyOf = ({ rule, location: { path, start, end } }: Finding | Judgement): string =>
    [rule, path, start.offset, end.offset].join('\n');
  const groups = new Map(judgements.flatMap((one) => (one.timeoutGroup ? [[keyOf(one), one.timeoutGroup] as const] : [])));
  return new Map(
    findings.flatMap((finding) => {
      const group = finding.suppression ? undefined : groups.get(keyOf(finding));
      return group ? [[finding, group] as const] : [];
    }),
  );
}
