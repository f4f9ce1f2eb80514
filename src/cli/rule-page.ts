import { existsSync, readFileSync } from 'node:fs';
import { installedFile } from '../discover/index.ts';

/** The installed page of a rule, as Markdown. */
export function rulePage(id: string): string {
  return readFileSync(installedFile(`rules/${id}/index.md`), 'utf8');
}

/** The page, followed by the rule's reference if it has one. */
export function rulePageWithReference(id: string): string {
  const reference = installedFile(`rules/${id}/reference.md`);
  return existsSync(reference) ? `${rulePage(id)}\n${readFileSync(reference, 'utf8')}` : rulePage(id);
}
