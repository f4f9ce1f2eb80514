/** Where a place links to, and its short label. */
import type { CitedLines, Repository } from '../../../checklist/index.ts';
import { toUri } from '../sarif-location.ts';
import type { Markup } from './markup.ts';
import { placeLabel } from './phrases.ts';
import type { RiskPlace } from './risks.ts';

/** Names that say nothing without their folder. */
const GENERIC_NAME = /^(?:index|route|page)\.[^/]+$/;

/** The lines on the forge. Where it lacks them, the link starts at `base`: the path from the report's folder to the repository. */
export function placeUrl(
  { files, uncommitted }: Repository,
  { path, line, endLine = line, lost }: RiskPlace,
  base?: string,
): string | undefined {
  const start = files === undefined || uncommitted?.includes(path) ? base && `${toUri(base)}/` : files;
  if (lost || start === undefined || /^\.$|^\/|(?:^|\/)\.\.\//.test(path)) return undefined;
  // A parenthesis would end a Markdown link.
  return `${start}${toUri(path)}#L${line}${endLine > line ? `-L${endLine}` : ''}`.replaceAll('(', '%28').replaceAll(')', '%29');
}

/** Runs `write` twice: to learn which files it cites, and then with the shortest labels that tell those apart. */
export function withShortLabels<T>(markup: Markup, write: (markup: Markup) => T, link: (label: string, place: CitedLines) => string): T {
  const paths = new Set<string>();
  const collect = ({ path }: CitedLines): string => {
    paths.add(path);
    return path;
  };
  write({ ...markup, place: collect, excerpt: () => '' });
  const sharers = new Map<string, number>();
  for (const ending of [...paths].flatMap(endingsOf)) sharers.set(ending, (sharers.get(ending) ?? 0) + 1);
  const shortPath = (path: string): string =>
    endingsOf(path).findLast((ending) => !GENERIC_NAME.test(ending) && sharers.get(ending) === 1) ?? path;
  return write({ ...markup, place: (place) => link(placeLabel({ ...place, path: shortPath(place.path) }), place) });
}

/** The whole path first. */
function endingsOf(path: string): readonly string[] {
  return path.split('/').map((_, index, parts) => parts.slice(index).join('/'));
}
