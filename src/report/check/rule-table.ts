import type { RuleInfo } from './check-report.ts';
import { code, table, text } from '../markdown-text.ts';

/** The list of rules as a Markdown table. */
export function toRuleTable(rules: readonly RuleInfo[]): string {
  const rows = rules.map(({ id, preset, severity, description }) => [code(id), preset, severity, text(description)]);
  return `${table(['Rule', 'Preset', 'Severity', 'Description'], rows)}\n`;
}
