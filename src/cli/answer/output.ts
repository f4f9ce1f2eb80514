/** The text and JSON that `answer` prints. */
import { isLost, type Review } from '../../../checklist/index.ts';
import { formatPlace, idFor } from '../../../checklist/answers/index.ts';
import type { Entry, ImportPlan } from '../../../checklist/answers/record/index.ts';
import { joinNames } from '../../base/join-names.ts';
import { outcomePhrase, progressCounts, sinceLines, sinceSentence } from '../../../checklist/render/index.ts';
import { visible, wrap } from '../../report/index.ts';
import { changeAt, describePlace, type ListedPlace } from './changed-places.ts';
import { codeExcerpt } from './code-excerpt.ts';
import type { Drafts } from './drafts.ts';
import { describeMember, type OpenEntry } from './open-entries.ts';
import type { Outcome } from './recorder.ts';

type Group = OpenEntry['kind'] | 'surroundings' | 'practice';

/** In the order of the list. A reviewer's own drafts can be many, so they follow what the analysis found. */
const HEADINGS: Readonly<Record<Group, readonly [title: string, flags: string]>> = {
  stale: [
    'Entries whose cited lines changed, or may have',
    'ID --rechecked, with --move-place OLD=NEW for a lost place; a risk also takes --fixed',
  ],
  surroundings: ['Entries where only the code around the cited lines changed', 'ID... --rechecked; a risk also takes --fixed'],
  invalid: ['Invalid entries', 'ID with new values, or --remove'],
  risk: ['Problems', 'ID --covered-by RISK, --dismiss REASON, or --owner NAME --due DATE'],
  practice: ['Safeguards that were not seen', 'ID --covered-by RISK, --dismiss REASON, or --owner NAME --due DATE'],
  hotspot: [
    'Hotspots, which are code for you to judge',
    'ID... --dismiss REASON, --risk TITLE, --covered-by RISK, or --accept REASON --expires DATE',
  ],
  draft: ['Drafts', '--drafts, ID --confirm, or ID --remove; a risk also takes --dismiss REASON'],
  item: ['Checklist items', 'ID --answer yes|no|n/a|accepted --why TEXT'],
};

const SHOWN_PLACES = 3;
const DRAFT_CODE_ROWS = 5;

interface ListOptions {
  readonly diff: string | undefined;
  readonly width: number | undefined;
  /** Prints the unanswered checklist items, which are otherwise only counted. */
  readonly checklist: boolean;
  /** How many problems the page counts. Undefined if the list was narrowed. */
  readonly problems?: number | undefined;
}

/** Commands are not wrapped, so that they can be copied. */
export function listAsText(entries: readonly OpenEntry[], { diff, width, checklist, problems = 0 }: ListOptions): string {
  const fit = (line: string): string => wrap(visible(line), width, '    ');
  const block = (entry: OpenEntry): readonly string[] => [
    ...entryLines(entry).map(fit),
    ...(entry.diff ? [`    ${visible(entry.diff)}`] : []),
    '',
  ];
  const lines = Object.entries(HEADINGS).flatMap(([group, [title, flags]]) => {
    const listed = entries.filter((entry) => groupOf(entry) === group);
    if (listed.length === 0) return [];
    const others = group === 'risk' ? problems - listed.length : 0;
    const total = others > 0 ? `${problems}, not listing ${others} with an owner, a date or an entry to confirm` : countOf(listed);
    const heading = `${title} (${total})`;
    if (group === 'item' && !checklist) return [fit(`${heading} need no answer. Add --checklist to list them.`), ''];
    return [fit(`${heading}: fallacies answer ${flags}`), '', ...listed.flatMap(block)];
  });
  const since = diff === undefined ? '' : `Changes since the review:\n  ${visible(diff)}\n\n`;
  return since + (lines.length === 0 ? 'Nothing is open.\n' : lines.join('\n'));
}

function groupOf({ kind, change, practice }: OpenEntry): Group {
  if (practice) return 'practice';
  if (change === undefined) return kind;
  return change === 'surroundings' ? change : 'stale';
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
  const changed = places.filter(changeAt);
  const otherPlaces = places
    .filter((place) => !changed.includes(place))
    .map(formatPlace)
    .filter((place) => !ofMembers.has(place));
  const body = [
    ...details,
    ...members.map((member) => `${member.id}  ${describeMember(member)}`),
    ...new Set(changed.map(changedLine)),
    firstFew(otherPlaces),
  ];
  const mark = kind === 'draft' && entry.change ? ' [draft]' : '';
  return [kind === 'hotspot' ? `  ${title}` : `  ${ids.join(' ')}  ${title}${mark}`, ...body.filter(Boolean).map((line) => `    ${line}`)];
}

function changedLine(place: ListedPlace): string {
  const spelling = place.inline === formatPlace(place) ? 'in a text' : place.inline && `in a text as [${place.inline}]`;
  return [describePlace(place), spelling, place.note].filter(Boolean).join('; ');
}

export function listAsJson(entries: readonly OpenEntry[], diff: string | undefined, missing: readonly string[] | undefined): string {
  return asJson({ open: entries.map(jsonEntry), diff, missing });
}

function jsonEntry(entry: OpenEntry): object {
  const changed = entry.places
    .filter(changeAt)
    .map((place) => ({ place: formatPlace(place), change: changeAt(place), note: place.note, inline: place.inline }));
  return {
    ...entry,
    stored: undefined,
    items: undefined,
    places: entry.places.filter((place) => !isLost(place)).map(formatPlace),
    changedPlaces: changed.length > 0 ? changed : undefined,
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
      .flatMap((place) => [[describePlace(place), place.note].join(' ').trimEnd(), ...codeExcerpt(place, DRAFT_CODE_ROWS, root)])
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

/** The drafts of the whole file, in one line. */
export function unconfirmedAsText(drafts: readonly Entry[], width: number | undefined): string {
  if (drafts.length === 0) return '';
  return `${wrap(`The team has yet to confirm ${countDrafts(drafts)}: see \`fallacies answer --drafts\`.`, width, '    ')}\n`;
}

export function countDrafts({ length }: readonly unknown[]): string {
  return length === 1 ? '1 draft' : `${length} drafts`;
}

export function describeExcluded({ excluded }: Drafts): readonly string[] {
  return excluded.map(({ ids, problem }) => `${ids.join(' ')} stays a draft, to be decided alone: ${problem}.`);
}

export function outcomesAsJson(outcomes: readonly Outcome[], missing: readonly string[] | undefined, plan?: ImportPlan): string {
  return asJson({
    entries: outcomes.map((outcome) => ({ ...outcome, section: undefined, name: undefined, contestable: undefined })),
    missing,
    unchanged: plan?.unchanged,
    conflicts: plan?.conflicts,
  });
}

/** The saved answers that an import did not write. */
export function skippedLines({ unchanged: { length }, conflicts, requests, signedAs }: ImportPlan): readonly string[] {
  if (length + conflicts.length + requests.length === 0) return ['The file has no answers.'];
  return [
    ...(length > 0 ? [`${length} ${length === 1 ? 'answer was' : 'answers were'} already recorded.`] : []),
    ...(signedAs === undefined ? [] : [`The answers from your earlier file are now signed by ${signedAs}.`]),
    ...conflicts.flatMap(({ id, place, stored, saved, advice }) => [
      `Not recorded: ${id}${place ? ` at ${place}` : ''}`,
      ...(stored === '' ? [] : [`  kept:  ${stored}`]),
      `  yours: ${saved}`,
      `  ${advice}`,
    ]),
  ].map(visible);
}

export function progressAsText(review: Review, width: number | undefined): string {
  const { progress } = review;
  const lines = [
    `${progress.finished ? 'The review is finished' : 'Progress'}: ${progressCounts(review)}, ${outcomePhrase(review)}.`,
    sinceSentence(review),
    ...sinceLines(review).map((line) => `  ${line}`),
  ];
  return lines.map((line) => line && `${wrap(visible(line), width, '    ')}\n`).join('');
}

function asJson(content: object): string {
  return `${JSON.stringify({ version: 1, ...content }, undefined, 2)}\n`;
}

export const VERBS = { recorded: 'Recorded', updated: 'Updated', confirmed: 'Confirmed', removed: 'Removed' } as const;

/** What happened to one entry, and its notes. Without a `name`, it goes by its ids. */
export function outcomeLines(outcome: Outcome, name?: string): readonly string[] {
  return [describeOutcome(outcome, name), ...(outcome.notes ?? []).map((note) => `  note: ${note}`)];
}

/** `Recorded 4.6 as a draft, citing src/ship.ts:40.` */
export function describeOutcome(
  { action, ids, label, proposed, places, lostPlaces = [], outcome, service }: Outcome,
  name?: string,
): string {
  const done = `${VERBS[action]} ${idFor(name ?? ids.join(', ') + (label && action === 'recorded' ? ` (${label})` : ''), service)}`;
  if (action === 'removed') return `${done}.`;
  if (outcome !== undefined) return `${done}: ${proposed ? 'proposed to be ' : ''}${outcome}.`;
  const cited = places.map((place) => (lostPlaces.includes(place) ? `${place} (lost)` : place));
  return `${done}${proposed ? ' as a draft' : ''}${places.length > 0 ? `, citing ${firstFew(cited)}` : ''}.`;
}

/** One warning, however many exposures were recorded. */
export function exposureWarnings(outcomes: readonly Outcome[]): readonly string[] {
  const exposed = outcomes.flatMap(({ exposure, label, ids }) => (exposure ? (label ?? ids) : []));
  if (exposed.length === 0) return [];
  return [
    `The answers file now describes an exposure (${joinNames(exposed)}). Warn the team before it or the review is committed to a public repository, and never record a secret's value.`,
  ];
}

function firstFew(places: readonly string[]): string {
  const more = places.length - SHOWN_PLACES;
  return places.slice(0, SHOWN_PLACES).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
