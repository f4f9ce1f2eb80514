import { existsSync, readFileSync } from 'node:fs';
import { installedFile } from '../discover/index.ts';

/** The guides that hold more of a rule's examples. */
const GUIDES: Readonly<Record<string, string>> = {
  'no-wall-clock-ordering': 'docs/cursors.md',
  'require-fencing': 'rules/require-fencing/job-tables.md',
  'require-idempotency-key': 'docs/payments.md',
};

/** The installed page of a rule, as Markdown. */
export function rulePage(id: string): string {
  return readFileSync(installedFile(`rules/${id}/index.md`), 'utf8');
}

/** The page, followed by the rule's guide if it has one. */
export function rulePageWithGuide(id: string): string {
  const guide = GUIDES[id];
  return guide === undefined ? rulePage(id) : `${rulePage(id)}\n${readFileSync(installedFile(guide), 'utf8')}`;
}

/** The page and its guide, followed by the rule's reference if it has one. */
export function wholeRuleText(id: string): string {
  const reference = installedFile(`rules/${id}/reference.md`);
  return existsSync(reference) ? `${rulePageWithGuide(id)}\n${readFileSync(reference, 'utf8')}` : rulePageWithGuide(id);
}
