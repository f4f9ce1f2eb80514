/** The text and JSON that `answer` prints. */
import { formatPlace } from '../../answers/index.ts';
import { visible, wrap } from '../../report/index.ts';
import { describeMember, type OpenEntry } from './open-entries.ts';
import type { Outcome } from './recorder.ts';

const HEADINGS: Readonly<Record<OpenEntry['kind'], readonly [title: string, flags: string]>> = {
  draft: ['Drafts', 'ID --confirm, or --remove'],
  stale: ['Entries whose code has changed', 'ID --confirm, or --remove'],
  invalid: ['Entries with a problem', 'ID with new values, or --remove'],
  hotspot: ['Hotspots', 'ID... --answer yes|no|n/a|accepted --why TEXT'],
  risk: ['Risks without an owner', 'ID --owner NAME --due DATE, or --dismiss REASON'],
  item: ['Checklist items', 'ID --answer yes|no|n/a|accepted --why TEXT'],
};

const SHOWN_PLACES = 3;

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

export function listAsJson(entries: readonly OpenEntry[]): string {
  const open = entries.map((entry) => ({
    ...entry,
    places: entry.places.map(formatPlace),
    members: entry.members?.map(({ id, title, place }) => ({ id, title, place: formatPlace(place) })),
  }));
  return asJson({ open });
}

export function asJson(content: object): string {
  return `${JSON.stringify({ version: 1, ...content }, undefined, 2)}\n`;
}

const VERBS = { recorded: 'Recorded', updated: 'Updated', confirmed: 'Confirmed', removed: 'Removed' } as const;

/** `Recorded 4.6 as a draft, citing src/ship.ts:40.` */
export function describeOutcome({ action, ids, proposed, places }: Outcome): string {
  const done = `${VERBS[action]} ${ids.join(', ')}`;
  if (action === 'removed') return `${done}.`;
  return `${done}${proposed ? ' as a draft' : ''}${places.length > 0 ? `, citing ${firstFew(places)}` : ''}.`;
}

function firstFew(places: readonly string[]): string {
  const more = places.length - SHOWN_PLACES;
  return places.slice(0, SHOWN_PLACES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
