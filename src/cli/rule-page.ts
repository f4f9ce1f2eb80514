import { readFileSync } from 'node:fs';
import { installedFile } from '../discover/index.ts';

/** The installed page of a rule, as Markdown. */
export function rulePage(id: string): string {
  return readFileSync(installedFile(`rules/${id}/index.md`), 'utf8');
}
