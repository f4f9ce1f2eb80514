import { toJson, toRuleTable, type RuleInfo } from '../../report/index.ts';
import { ruleInfos } from '../rule-info.ts';

export type RuleListFormat = 'terminal' | 'json' | 'md';

/** Id, preset, severity and one line for each rule. */
export function listRules(format: RuleListFormat, infos: readonly RuleInfo[] = ruleInfos()): string {
  if (format === 'json') return toJson(infos);
  if (format === 'md') return toRuleTable(infos);
  const width = Math.max(0, ...infos.map(({ id }) => id.length));
  const lines = infos.map(
    ({ id, preset, severity, description }) => `${id.padEnd(width)}  ${preset.padEnd(11)}  ${severity.padEnd(8)}  ${description}`,
  );
  return lines.map((line) => `${line}\n`).join('');
}
