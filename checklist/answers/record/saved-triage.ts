/** The dismissals and owners that a page saved for problems and findings. Several of them can share one entry of `triage`. */
import type { Citation, Review } from '../../model/review.ts';
import { groupBy } from '../../../src/base/group-by.ts';
import type { Citations } from '../../citations/index.ts';
import { namesFinding, type EntryValues } from '../index.ts';
import { dismissalOf, dismissedLines, isInForce, lineToday, type DismissedLine } from './dismissed-lines.ts';
import { takesBack, type Request, type SavedAnswer } from './request.ts';
import { ownPlaces } from './subjects.ts';
import { printedId } from '../../../src/base/short-id.ts';

/** Gives each dismissed line or finding an answer of its own. A place's own reason goes before that of its problem. */
export function splitDismissals(answers: readonly SavedAnswer[], citations: Citations): readonly SavedAnswer[] {
  const dismissals = answers
    .filter(({ seen }) => seen.sites)
    .sort((a, b) => Number(takesBack(a)) - Number(takesBack(b)) || breadthOf(a) - breadthOf(b))
    .flatMap((answer): readonly SavedAnswer[] => {
      const { ids, part, sites = [], answers: shown } = answer.seen;
      if (part !== 'lines' && ids.length === 1) return [answer];
      return sites.map((site, index) => ({
        ...answer,
        seen: { ...answer.seen, ids: [ids[index] ?? ids[0]], sites: [site], answers: [shown[index] ?? ''] },
      }));
    });
  // A new dismissal replaces a stale one, whatever the file says about that.
  const renewed = new Set(dismissals.filter(dismissesNewLine).map(({ seen }) => seen.ids[0]));
  const bySubject = groupBy(
    dismissals.filter(({ seen }) => seen.part === 'lines' || !renewed.has(seen.ids[0])),
    ({ seen: { ids, part, sites } }) => `${ids[0]} ${part === 'lines' && sites?.[0] ? lineToday(sites[0], citations).key : ''}`,
  );
  return [...answers.filter(({ seen }) => !seen.sites), ...[...bySubject.values()].map(([first]) => first)];
}

/** The reasons that `splitDismissals` has left no place for. */
export function displacedDismissals(given: readonly SavedAnswer[], split: readonly SavedAnswer[]): readonly SavedAnswer[] {
  const isLeft = ({ seen, dismissed }: SavedAnswer): boolean =>
    split.some((one) => one.dismissed === dismissed && seen.ids.includes(one.seen.ids[0]));
  return given.filter((answer) => answer.seen.sites && answer.dismissed !== undefined && !isLeft(answer));
}

function breadthOf({ ids: [id = ''] }: SavedAnswer): number {
  return id.includes('@') ? 0 : 1;
}

export function dismissesNewLine({ dismissed, seen }: SavedAnswer): boolean {
  return seen.part === 'lines' && dismissed !== undefined && seen.answers[0] === '';
}

/** Why the answer cannot join what is `stored`. */
export function triageObstacle(answer: SavedAnswer, stored: EntryValues, review: Review, citations: Citations): string | undefined {
  const { sites, ids, answers } = answer.seen;
  const { proposed, dismissed, risk, places } = stored;
  if (sites === undefined)
    return proposed && (dismissed ?? risk) !== undefined ? 'It has a draft. --confirm or --remove that, then import again.' : undefined;
  if (takesBack(answer)) return undefined;
  const removal = `\`fallacies answer ${printedId(ids[0])} --remove\``;
  if (risk !== undefined && !proposed) return `The risk ${risk} covers it. To dismiss it instead, first use ${removal}.`;
  const again = 'Write the page again, and dismiss it there.';
  // An entry that cites nothing covers every place.
  const coversAll = dismissed !== undefined && !proposed && places === undefined;
  if (sites.length === 0 && !(coversAll && answers[0]) && ownPlaces('triage', ids[0], review).length > 0)
    return `The problem has places that the page did not show. ${again}`;
  if (!dismissesNewLine(answer)) return undefined;
  if (coversAll) return `The whole problem is dismissed already. To replace that, use ${removal}, then import again.`;
  return isInForce({ places: sites }, citations) ? undefined : `Its code has changed since the page was made. ${again}`;
}

/** One request for all the answers about one entry. It keeps what none of them changes. */
export function triageRequest(answers: readonly [SavedAnswer, ...SavedAnswer[]], stored: EntryValues, citations: Citations): Request {
  const [{ seen, by }] = answers;
  const subject = { ids: seen.ids, seen };
  const assignment = answers.find((answer) => !answer.seen.sites);
  const cleared = assignment && takesBack(assignment) && { owner: '', due: '' };
  const { owner = '', due = '', ticket = '' } = { ...stored, ...assignment, ...cleared };
  const isAssigned = owner + due + ticket !== '';
  const dismissals = answers.filter((answer) => answer.seen.sites);
  if (dismissals.length === 0) {
    // A new owner does not sign the dismissal.
    if (stored.dismissed !== undefined) return { ...subject, owner, due };
    return isAssigned || stored.risk !== undefined ? { ...subject, owner, due, ...(by && { by }) } : { ...subject, remove: true };
  }
  const { dismissed, places, signature, notes } = dismissalAfter(dismissals, stored, citations);
  if (dismissed === '' && !isAssigned) return { ...subject, remove: true };
  const cited = dismissed === '' && !namesFinding(seen.ids[0]) ? [] : places;
  return { ...subject, seen: { ...seen, cited }, dismissed, owner, due, ticket, ...(signature && { by: signature }), notes };
}

interface Dismissal {
  /** Empty if nothing stays dismissed. */
  readonly dismissed: string;
  readonly places: readonly Citation[];
  readonly signature: string | undefined;
  readonly notes: readonly string[];
}

function dismissalAfter(answers: readonly SavedAnswer[], stored: EntryValues, citations: Citations): Dismissal {
  const whole = answers.find(({ seen }) => seen.part === 'dismissal');
  if (whole) return { dismissed: whole.dismissed ?? '', places: whole.seen.sites ?? [], signature: whole.by, notes: whole.notes ?? [] };
  const replaces = answers.some(dismissesNewLine) && !isInForce(stored, citations);
  const answered = new Set(answers.flatMap(({ seen: { sites = [] } }) => sites.map((site) => lineToday(site, citations).key)));
  const kept = replaces ? [] : dismissedLines(stored).filter(({ place }) => !answered.has(lineToday(place, citations).key));
  const given = answers.flatMap(({ dismissed: reason, seen: { sites = [] } }) =>
    reason === undefined ? [] : sites.map((place) => ({ place, reason })),
  );
  const signers = [kept.length > 0 && stored.by, (given.length > 0 || kept.length === 0) && answers[0]?.by];
  return {
    ...dismissalOf([...kept, ...given].map((line) => whereItIs(line, citations))),
    signature: [...new Set(signers.flatMap((names) => (names ? names.split(' and ') : [])))].join(' and '),
    notes:
      replaces && stored.dismissed ? [`It replaces the ${stored.proposed ? 'proposed' : 'stale'} dismissal "${stored.dismissed}".`] : [],
  };
}

function whereItIs({ place, reason }: DismissedLine, citations: Citations): DismissedLine {
  const today = citations.resolve(place);
  return { place: today.status === 'current' && today.movedFrom ? citations.cite(today) : place, reason };
}
