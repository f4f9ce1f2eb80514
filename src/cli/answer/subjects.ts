/** What an id names: an item, a hotspot, a reviewer's risk, or a risk or finding of the analysis. */
import {
  guidelines,
  namesFingerprint,
  placesToDismiss,
  printedId,
  type Citation,
  type Review,
  type ReviewedHotspot,
} from '../../../checklist/index.ts';
import { idForTitle, isFingerprint, isItemId, type Section } from '../../answers/index.ts';
import { InputError } from '../../base/input-error.ts';
import { didYouMean } from '../../base/nearest.ts';
import type { Request } from './request.ts';
import { currentId, recordedIds, type Entry } from './entries.ts';

/** What one entry is about. Only hotspots have several ids. */
export interface Subject {
  readonly section: Section;
  readonly ids: readonly [string, ...string[]];
}

export const ITEMS = guidelines.flatMap(({ items }) => items);

export { printedId };

/** A risk of the analysis, as opposed to one of its findings. */
export function isSystemRisk({ section, ids: [id] }: Subject): boolean {
  return section === 'triage' && !isFingerprint(id);
}

/** Items and reviewers' risks are known without an analysis. */
export function needsAnalysis({ ids, title, dismissed }: Request, entries: readonly Entry[]): boolean {
  if (title !== undefined) return false;
  const isOwnRisk = (id: string): boolean => entries.some((entry) => entry.section === 'risks' && entry.id === id);
  return dismissed !== undefined || ids.some((id) => !isItemId(id) && !isOwnRisk(id));
}

/** A new answer to several hotspots has one subject, their group. */
export function subjectsOf(request: Request, entries: readonly Entry[], review: Review | undefined): readonly Subject[] {
  const { ids, title, answer, shown } = request;
  // An id can have entries in two sections.
  if (shown) return [{ section: shown.section, ids: [currentId(shown.id, review)] }];
  if (title !== undefined) {
    if (ids.length > 1) throw new InputError('a risk takes at most one id; put quotes around its title');
    const risks = entries.filter(({ section }) => section === 'risks').map(({ id, values }) => ({ id, title: values.title }));
    return [{ section: 'risks', ids: [ids[0] ?? idForTitle(title, risks)] }];
  }
  if (ids.length === 0) throw new InputError('name an id from `fallacies answer --list`, or give a new risk its title (--risk)');
  const known = knownSubjects(entries, review);
  const subjects = [...new Set(ids.map((id) => findSubject(id, request, known)))];
  const [first, ...others] = subjects.filter(({ section }) => section === 'hotspots').flatMap((subject) => subject.ids);
  if (answer === undefined || first === undefined) return subjects;
  return [{ section: 'hotspots', ids: [first, ...others] }, ...subjects.filter(({ section }) => section !== 'hotspots')];
}

/** The code of a hotspot, risk or finding. Empty if the analysis does not report it. */
export function ownPlaces(section: Section, id: string, review: Review | undefined): readonly Citation[] {
  if (review === undefined) return [];
  if (section === 'triage') return placesToDismiss(review, id).map(({ path, line }) => ({ path, line }));
  const location = findHotspot(id, review)?.location;
  return location ? [{ path: location.path, line: location.start.line }] : [];
}

export function findHotspot(id: string, review: Review): ReviewedHotspot | undefined {
  return hotspotsOf(review).find(({ fingerprint }) => fingerprint === id);
}

function hotspotsOf(review: Review | undefined): readonly ReviewedHotspot[] {
  return review?.guidelines.flatMap(({ items }) => items.flatMap(({ hotspots = [] }) => hotspots)) ?? [];
}

function knownSubjects(entries: readonly Entry[], review: Review | undefined): readonly Subject[] {
  const subject = (section: Section, id: string): Subject => ({ section, ids: [id] });
  return [
    ...entries.flatMap((entry) => recordedIds(entry).map((id) => subject(entry.section, currentId(id, review)))),
    ...ITEMS.map(({ id }) => subject('answers', id)),
    ...hotspotsOf(review).map(({ fingerprint }) => subject('hotspots', fingerprint)),
    ...(review?.systemRisks ?? []).map(({ id }) => subject('triage', id)),
    ...(review?.findings ?? []).map(({ fingerprint }) => subject('triage', fingerprint)),
  ];
}

function findSubject(typed: string, request: Request, known: readonly Subject[]): Subject {
  const matches = known.filter(({ ids: [id] }) => id === typed || (isFingerprint(id) && namesFingerprint(typed, id)));
  const fingerprints = [...new Set(matches.map(({ ids: [id] }) => id).filter(isFingerprint))];
  if (fingerprints.length > 1) throw new InputError(`the id '${typed}' is ambiguous; use one of ${fingerprints.join(', ')}`);
  // A hotspot and a finding can share a fingerprint, and a reviewer's risk can have the id of one of ours.
  const fits = ({ section }: Subject): boolean => (section === 'triage' ? request.answer === undefined : request.dismissed === undefined);
  const found = matches.find(fits) ?? matches[0];
  if (found) return found;
  const hint = didYouMean(
    typed,
    known.flatMap(({ ids: [id] }) => [printedId(id), id]),
  );
  throw new InputError(`no item, hotspot, risk or finding has the id '${typed}'${hint || '.'} See \`fallacies answer --list\`.`);
}
