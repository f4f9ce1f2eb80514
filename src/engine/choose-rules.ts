import { rules } from '../../rules/registry.ts';
import type { Rule } from '../../rules/shared/core/define-rule.ts';
import type { Severity } from '../../rules/shared/core/finding.ts';
import type { AnalysisRequest } from './request.ts';
import type { Preset } from './result.ts';
import { ruleIdOf, type Settings } from '../settings/index.ts';

/** A rule that is on for a file. */
export interface ChosenRule {
  readonly rule: Rule;
  /** The options that differ from the rule's defaults, and the setting `suggestedTimeout` for rules that advise a duration. */
  readonly options: object;
  /** The minimum severity of a finding. */
  readonly atLeast?: Severity;
  /** The maximum severity of a finding. */
  readonly atMost?: Severity;
}

/** Chooses the rules for the files that have these settings. */
export type RuleChoice = (settings: Settings) => readonly ChosenRule[];

/** The rules that run on a file. The options of the run override the settings, which override the preset. */
export function chooseRules(
  { rules: names, preset, reportCalls }: Pick<AnalysisRequest, 'rules' | 'preset' | 'reportCalls'>,
  settings: Settings,
): readonly ChosenRule[] {
  const ids = names?.map(ruleIdOf);
  const wanted = preset ?? settings.preset ?? 'recommended';
  return rules.flatMap((rule) => {
    const { severity, maxSeverity, options } = settings.rules.get(rule.id) ?? { options: {} };
    const on = ids === undefined ? severity !== 'off' && (severity !== undefined || isIn(rule, wanted)) : ids.includes(rule.id);
    if (!on) return [];
    const strict = wanted === 'strict' ? rule.options.strict : undefined;
    const ofRun = reportCalls === true && rule.id === 'require-timeout' ? { reportCalls } : undefined;
    const range = {
      ...(severity !== undefined && severity !== 'off' && { atLeast: severity }),
      ...(maxSeverity && { atMost: maxSeverity }),
    };
    return [{ rule, options: { suggestedTimeout: settings.suggestedTimeout, ...strict, ...ofRun, ...options }, ...range }];
  });
}

function isIn(rule: Rule, preset: Preset): boolean {
  return preset !== 'recommended' || rule.preset === 'recommended';
}
