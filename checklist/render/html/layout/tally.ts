/** The counts of the page in words. The browser's script uses them too, so this file imports nothing else of the reports. */
import { isDeciding, RATED, type Matter, type VerdictLabel } from '../../../model/guideline-verdict.ts';

export interface Tally {
  /** The severity of each open problem. */
  readonly problems: readonly string[];
  /** That of each open risk. */
  readonly risks: readonly string[];
  /** For each question, the states of its places. A rating answers the questions without places, so they are then left out. */
  readonly questions: readonly (readonly string[])[];
  readonly dismissed: number;
}

const MAX_NAMED = 2;
const NOTHING_OPEN = 'nothing open';

const counted = (total: number, noun: string): string => `${total} ${noun}${total === 1 ? '' : 's'}`;

const isOpen = (state: string): boolean => state !== 'settled' && state !== 'risk';

function openQuestions({ questions }: Tally): number {
  return questions.filter((states) => states.length === 0 || states.some(isOpen)).length;
}

/** `1 problem, 3 hotspots` */
export function openText(tally: Tally): string {
  const { problems, risks, dismissed } = tally;
  const parts = [
    problems.length > 0 && counted(problems.length, 'problem'),
    dismissed > 0 && `${dismissed} dismissed`,
    risks.length > 0 && counted(risks.length, 'risk'),
    openHotspots(tally) > 0 && counted(openHotspots(tally), 'hotspot'),
  ];
  return parts.filter(Boolean).join(', ') || NOTHING_OPEN;
}

/** `With your answers: 2 dismissed. Still open: Retries multiply (high, see guideline 3).` */
export function changeText(tally: Tally, faults: string): string {
  const counts = openText(tally);
  if (faults === '') return `With your answers: ${counts}.`;
  return counts === NOTHING_OPEN ? `With your answers, still open: ${faults}.` : `With your answers: ${counts}. Still open: ${faults}.`;
}

export function questionsText(tally: Tally): string {
  return `${counted(openQuestions(tally), 'question')} open`;
}

export function openHotspots({ questions }: Tally): number {
  return questions.flat().filter(isOpen).length;
}

export function hotspotsText(tally: Tally): string {
  return `${counted(openHotspots(tally), 'hotspot')} to judge`;
}

/** For the open hotspots of a fold, which the hand-out does not print. */
export function leftOutText(hotspots: number): string {
  return hotspots > 0 ? `Not printed: the ${hotspots === 1 ? 'row' : 'rows'} of ${counted(hotspots, 'open hotspot')}.` : '';
}

/** `ratings` has an empty text for a guideline without one. */
export function ratedText(ratings: readonly string[]): string {
  return `${ratings.filter(Boolean).length} of ${ratings.length} guidelines rated`;
}

/** The same in short, for the bar. */
export function meterText(ratings: readonly string[]): string {
  return `${ratings.filter(Boolean).length} of ${ratings.length} rated`;
}

/** `3 problems and 1 risk open` */
export function workText({ problems, risks }: Tally): string {
  const parts = [
    (problems.length > 0 || risks.length === 0) && counted(problems.length, 'problem'),
    risks.length > 0 && counted(risks.length, 'risk'),
  ];
  return `${parts.filter(Boolean).join(' and ')} open`;
}

/** `2 high`. Empty if nothing of that severity is open. */
export function severityText(severity: string, { problems, risks }: Tally): string {
  const { length } = [...problems, ...risks].filter((one) => one === severity);
  return length > 0 ? `${length} ${severity}` : '';
}

/** The serious work that is open under a guideline that is rated met. */
export function conflictsWith(rating: string, faults: readonly Matter[]): readonly Matter[] {
  return rating === 'met' ? faults.filter(({ severity }) => severity === 'critical' || severity === 'high') : [];
}

/** `Reads have no limit (high, see guideline 3)`. Those of other guidelines come first, since this one's section does not list them. */
export function faultsText(faults: readonly Matter[], number: number): string {
  const isElsewhere = ({ guidelines = [] }: Matter): boolean => guidelines.length > 0 && !guidelines.includes(number);
  const texts = faults
    .toSorted((a, b) => Number(isElsewhere(b)) - Number(isElsewhere(a)))
    .map((fault) => {
      const { title = '', severity = '', guidelines = [] } = fault;
      return `${title} (${severity}${isElsewhere(fault) ? `, see guideline ${guidelines.join(', ')}` : ''})`;
    });
  return [...texts.slice(0, MAX_NAMED), ...(texts.length > MAX_NAMED ? [`and ${texts.length - MAX_NAMED} more`] : [])].join('; ');
}

export function conflictText(conflicts: readonly Matter[], number: number): string {
  const { length } = conflicts;
  if (length === 0) return '';
  return `Rated met, but ${counted(length, 'high or critical problem')} ${length === 1 ? 'is' : 'are'} open: ${faultsText(conflicts, number)}.`;
}

/**
 * Follows the verdict: `by Ada` where the rating is the verdict, and otherwise `rated met, but 2 serious open`.
 * `by` is undefined for a rating that cannot be the verdict.
 */
export function ratingNote(label: VerdictLabel, rating: string, by: string | undefined, conflicts: number): string {
  if (rating === '') return '';
  const but = conflicts > 0 ? `, but ${conflicts} serious open` : '';
  if (!isDeciding(rating)) return `rated ${rating}${but}`;
  const rated = `rated ${RATED[rating].toLowerCase()}`;
  if (by === undefined) return `${rated}, which may no longer hold`;
  return (label === RATED[rating] ? `by ${by}` : rated) + but;
}
