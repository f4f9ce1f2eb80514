import { existsSync, readdirSync, readFileSync } from 'node:fs';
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

/** The page, followed by every other text of the rule, such as a guide. */
export function ruleTexts(id: string): readonly string[] {
  const others = readdirSync(installedFile(`rules/${id}`)).filter((name) => name.endsWith('.md') && name !== 'index.md');
  return [rulePage(id), ...others.map((name) => readFileSync(installedFile(`rules/${id}/${name}`), 'utf8'))];
}
