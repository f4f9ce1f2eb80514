/** Words the cautions and further faults of an entry: each once, with the places that it concerns. */
import type { Finding } from '../../../rules/shared/core/finding.ts';
import { groupBy } from '../../base/group-by.ts';
import type { Entry, FindingDetails } from './entries.ts';
import { whyNew } from './untouched.ts';

const PLACE = '{place}';

interface Line {
  readonly path: string;
  readonly line: number;
}

/** Places of one entry that have the same cautions, beyond those that all its places have. */
export interface NotedPlaces {
  readonly findings: Entry['findings'];
  readonly notes: readonly string[];
}

/** The first group starts with the entry's first finding. */
export function cautionsOf(
  { findings }: Entry,
  details: FindingDetails = new Map(),
): { readonly common: readonly string[]; readonly groups: readonly NotedPlaces[] } {
  const cautionsAt = (finding: Finding): readonly { readonly text: string; readonly at?: Line | undefined }[] =>
    [...new Set([finding, ...finding.related].flatMap(({ notes = [] }) => notes))].map(
      (text) => details.get(finding)?.cautions?.find((note) => note.text === text)?.general ?? { text },
    );
  const textsAt = (finding: Finding): readonly string[] => [...new Set(cautionsAt(finding).map(({ text }) => text))];
  const nameOf = shortNames(findings);
  const worded = (text: string, same: readonly Finding[]): string => {
    const lines = same.flatMap(cautionsAt).flatMap((caution) => (caution.text === text ? (caution.at ?? []) : []));
    if (lines.length === 0) return text;
    return (text.includes(PLACE) ? text : `${text} This concerns ${PLACE}.`).replaceAll(PLACE, () => listOf(lines, nameOf));
  };
  const common = textsAt(findings[0]).filter((text) => findings.every((finding) => textsAt(finding).includes(text)));
  const ownAt = (finding: Finding): readonly string[] => textsAt(finding).filter((text) => !common.includes(text));
  return {
    common: common.map((text) => worded(text, findings)),
    groups: [...groupBy(findings, (finding) => ownAt(finding).join('\n')).values()].map((same) => ({
      findings: same,
      notes: ownAt(same[0]).map((text) => worded(text, same)),
    })),
  };
}

/** The findings of other rules that have the same cause, each with its own fix. Their cautions are among the entry's. */
export function mergedFaultsOf({ findings }: Entry): readonly string[] {
  const all = findings.flatMap(({ related, location }) =>
    related.flatMap(({ what, fix = '' }) => (what === undefined ? [] : { what, fix, path: location.path, line: location.start.line })),
  );
  return [...groupBy(all, ({ fix }) => fix)].map(([fix, same]) => {
    const places = same.length === findings.length ? [] : [`This concerns ${listOf(same, shortNames(findings))}.`];
    return [same[0].what, fix, ...places].join(' ');
  });
}

/** Why those findings are new whose lines the change leaves alone. */
export function whyNewOf({ findings }: Entry): readonly string[] {
  const all = findings.flatMap((finding) => {
    const text = whyNew(finding);
    return text === undefined ? [] : { text, path: finding.location.path, line: finding.location.start.line };
  });
  return [...groupBy(all, ({ text }) => text)].map(([text, same]) =>
    same.length === findings.length ? text : `${text} This concerns ${listOf(same, shortNames(findings))}.`,
  );
}

/** `orders.ts:12, 40 and mail.ts:7`. */
export function listOf(lines: readonly Line[], nameOf = (path: string): string => path): string {
  const sorted = lines.toSorted((a, b) => a.path.localeCompare(b.path, 'en') || a.line - b.line);
  const files = [...groupBy(sorted, ({ path }) => path)].map(
    ([path, same]) => `${nameOf(path)}:${[...new Set(same.map(({ line }) => line))].join(', ')}`,
  );
  return files.length === 1 ? files.join('') : `${files.slice(0, -1).join(', ')} and ${files.slice(-1).join('')}`;
}

/** The entry prints its own files in full, so the end of such a path is enough, as far as it tells them apart. */
function shortNames(findings: readonly Finding[]): (path: string) => string {
  const paths = [...new Set(findings.map(({ location }) => `/${location.path}`))];
  return (path) => {
    if (!paths.includes(`/${path}`)) return path;
    const parts = path.split('/');
    const endings = parts.map((_part, index) => parts.slice(-index - 1).join('/'));
    return endings.find((ending) => paths.filter((other) => other.endsWith(`/${ending}`)).length === 1) ?? path;
  };
}
