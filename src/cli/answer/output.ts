/** The text and JSON that `answer` prints. */
import { formatPlace } from '../../answers/index.ts';
import { visible, wrap } from '../../report/index.ts';
import { codeExcerpt } from './code-excerpt.ts';
import type { Drafts } from './drafts.ts';
import { describeMember, type OpenEntry } from './open-entries.ts';
import type { Outcome } from './recorder.ts';

/** In the order of the list. A reviewer's own drafts can be many, so they follow what the analysis found. */
const HEADINGS: Readonly<Record<OpenEntry['kind'], readonly [title: string, flags: string]>> = {
  stale: ['Entries whose code has changed', 'ID --confirm, or --remove'],
  invalid: ['Entries with a problem', 'ID with new values, or --remove'],
  risk: ['Risks of the analysis', 'ID --covered-by RISK, --dismiss REASON, or --owner NAME --due DATE'],
  hotspot: ['Hotspots', 'ID... --answer yes|no|n/a|accepted --why TEXT, or --covered-by RISK'],
  draft: ['Drafts', '--drafts, ID --confirm, or ID --remove; a risk also takes --dismiss REASON'],
  item: ['Checklist items', 'ID --answer yes|no|n/a|accepted --why TEXT'],
};

const SHOWN_PLACES = 3;
const DRAFT_CODE_ROWS = 5;

export function listAsText(entries: readonly OpenEntry[], width: number | undefined): string {
  const lines = Object.entries(HEADINGS).flatMap(([kind, [title, flags]]) => {
    const ofKind = entries.filter((entry) => entry.kind === kind);
    return ofKind.length === 0 ? [] : [`${title} (${countOf(ofKind)}): fallacies answer ${flags}`, '', ...ofKind.flatMap(entryLines)];
  });
  return lines.length === 0 ? 'Nothing is open.\n' : lines.map((line) => wrap(visible(line), width, '    ')).join('\n');
}

/** `3`, or `51 in 16 groups`: hotspots are counted one by one, as in the review. */
export function countOf(entries: readonly OpenEntry[]): string {
  const total = entries.reduce((sum, { kind, ids }) => sum + (kind === 'hotspot' ? ids.length : 1), 0);
  if (total === entries.length) return String(total);
  return `${total} in ${entries.length} ${entries.length === 1 ? 'group' : 'groups'}`;
}

function entryLines(entry: OpenEntry): readonly string[] {
  const { kind, ids, title, details, places, members = [] } = entry;
  const ofMembers = new Set(members.map(({ place }) => formatPlace(place)));
  const otherPlaces = places.map(formatPlace).filter((place) => !ofMembers.has(place));
  const body = [...details, ...members.map((member) => `${member.id}  ${describeMember(entry, member)}`), firstFew(otherPlaces)];
  return [kind === 'hotspot' ? `  ${title}` : `  ${ids.join(' ')}  ${title}`, ...body.filter(Boolean).map((line) => `    ${line}`), ''];
}

export function listAsJson(entries: readonly OpenEntry[], missing: readonly string[] | undefined): string {
  return asJson({ open: entries.map(jsonEntry), missing });
}

function jsonEntry(entry: OpenEntry): object {
  return {
    ...entry,
    stored: undefined,
    items: undefined,
    places: entry.places.map(formatPlace),
    members: entry.members?.map(({ id, title, place }) => ({ id, title, place: formatPlace(place) })),
  };
}

/** All of the text and places of each draft, then the command that confirms them. */
export function draftsAsText(drafts: Drafts, root: string, width: number | undefined): string {
  const { ready, digest } = drafts;
  const fit = (line: string): string => wrap(visible(line), width, '    ');
  const blocks = ready.map(({ ids, title, details, places }) => [
    fit(`${ids.join(' ')}  ${title}`),
    ...details.map((detail) => fit(`  ${detail}`)),
    ...places
      .flatMap((place) => [[formatPlace(place), place.note].join(' ').trimEnd(), ...codeExcerpt(place, DRAFT_CODE_ROWS, root)])
      .map((line) => `  ${visible(line)}`),
  ]);
  const next =
    ready.length === 0
      ? ['No draft is ready to confirm.']
      : [fit(`To confirm ${countDrafts(ready)}, run with the same options:`), `  fallacies answer --confirm-drafts ${digest}`];
  const paragraphs = [...blocks, describeExcluded(drafts).map(fit), next].filter((lines) => lines.length > 0);
  return paragraphs.map((lines) => `${lines.join('\n')}\n`).join('\n');
}

export function draftsAsJson({ ready, excluded, digest }: Drafts): string {
  return asJson({ open: ready.map(jsonEntry), excluded, digest });
}

/** What the review still lacks, as a paragraph after other output. Empty while nobody is reviewing. */
export function missingAsText(missing: readonly string[] | undefined, width: number | undefined): string {
  if (missing === undefined) return '';
  if (missing.length === 0) return '\nThe review is complete: nothing is missing from its conclusion.\n';
  const lines = [`The review is not complete. Still missing (${missing.length}):`, ...missing.map((gap) => `  - ${gap}`)];
  return `\n${lines.map((line) => `${wrap(visible(line), width, '    ')}\n`).join('')}`;
}

export function countDrafts({ length }: readonly OpenEntry[]): string {
  return length === 1 ? '1 draft' : `${length} drafts`;
}

export function describeExcluded({ excluded }: Drafts): readonly string[] {
  return excluded.map(({ ids, problem }) => `${ids.join(' ')} stays a draft, to be decided alone: ${problem}.`);
}

export function asJson(content: object): string {
  return `${JSON.stringify({ version: 1, ...content }, undefined, 2)}\n`;
}

const VERBS = { recorded: 'Recorded', updated: 'Updated', confirmed: 'Confirmed', removed: 'Removed' } as const;

/** `Recorded 4.6 as a draft, citing src/ship.ts:40.` */
export function describeOutcome({ action, ids, label, proposed, places, outcome }: Outcome): string {
  const done = `${VERBS[action]} ${ids.join(', ')}${label && action === 'recorded' ? ` (${label})` : ''}`;
  if (action === 'removed') return `${done}.`;
  if (outcome !== undefined) return `${done}: ${proposed ? 'proposed to be ' : ''}${outcome}.`;
  return `${done}${proposed ? ' as a draft' : ''}${places.length > 0 ? `, citing ${firstFew(places)}` : ''}.`;
}

/** One warning, however many exposures were recorded. */
export function exposureWarnings(outcomes: readonly Outcome[]): readonly string[] {
  const exposed = outcomes.flatMap(({ exposure, label, ids }) => (exposure ? (label ?? ids) : []));
  if (exposed.length === 0) return [];
  return [
    `The answers file now describes an exposure (${exposed.join(', ')}). Warn the team before it or the review is committed to a public repository, and never record a secret's value.`,
  ];
}

function firstFew(places: readonly string[]): string {
  const more = places.length - SHOWN_PLACES;
  return places.slice(0, SHOWN_PLACES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
