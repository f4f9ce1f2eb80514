import { pathToFileURL } from 'node:url';
import { installedFile } from '../discover/index.ts';

/** The link that an editor shows beside a report. The installed page matches the installed version and needs no network. */
export function pageUrl(relativePath: string): string {
  return pathToFileURL(installedFile(relativePath)).href;
}
