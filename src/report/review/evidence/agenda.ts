/** A timed agenda for the decisions that are still open. */
import type { Severity } from '../../../../rules/finding.ts';
import { teamDecision } from '../assignment.ts';
import { firstSentence, oneLine } from '../phrases.ts';
import type { PageMarkup, PagePart } from './page-markup.ts';
import type { NumberedDecision } from './place-risks.ts';

/** With these three, the decisions' share makes 30 minutes. */
const MINUTES = { opening: 3, ratings: 3, actions: 4, decisions: 20 } as const;
const MAX_MINUTES_EACH = 10;
const MAX_DISCUSSED = 5;
const WEIGHTS: Readonly<Record<Severity, number>> = { critical: 4, high: 3, medium: 2, low: 2 };

interface Slot {
  readonly minutes: number;
  readonly item: string;
  readonly answer?: string;
  readonly ask: string;
}

/** The open decisions that get time in the meeting. */
export function discussed(decisions: readonly NumberedDecision[]): readonly NumberedDecision[] {
  return decisions.filter(({ decision }) => teamDecision(decision) === undefined).slice(0, MAX_DISCUSSED);
}

export function agendaPart(decisions: readonly NumberedDecision[], hasRatings: boolean, markup: PageMarkup): PagePart {
  const { text, link, table, paragraph } = markup;
  const timed = discussed(decisions);
  const minutes = shareMinutes(timed.map(({ risks }) => WEIGHTS[risks[0]?.severity ?? 'low']));
  const slots: readonly Slot[] = [
    { minutes: MINUTES.opening, item: 'The system and the recommendation', ask: 'Does this match what runs in production?' },
    ...timed.map(({ decision, number }, index) => ({
      minutes: minutes[index] ?? 0,
      item: link(text(`Decision ${number}. ${oneLine(decision.question)}`), `decision-${number}`),
      answer: text(firstSentence(oneLine(decision.proposal ?? ''))),
      ask: text(oneLine(decision.ask ?? 'Do we adopt the proposal?')),
    })),
    ...(hasRatings
      ? [{ minutes: MINUTES.ratings, item: link('The ten guidelines', 'guidelines'), ask: 'Which rating do you dispute?' }]
      : []),
    { minutes: MINUTES.actions, item: link('Actions', 'actions'), ask: 'Who owns each, and by when?' },
  ];
  let end = 0;
  const rows = slots.map((slot) => ({ cells: [`${end}–${(end += slot.minutes)}`, slot.item, slot.answer ?? '', slot.ask] }));
  const untimed = decisions.filter((one) => teamDecision(one.decision) === undefined && !timed.includes(one)).map(({ number }) => number);
  const rest = untimed.length > 0 ? paragraph(`Assign without discussion: decision ${untimed.join(', ')}.`) : '';
  return {
    id: 'agenda',
    title: `Agenda (${end} minutes)`,
    blocks: timed.length > 0 ? [table(['Minutes', 'Item', 'Proposed answer', 'Ask the room'], rows), rest] : [],
  };
}

/** In proportion to the weights. The minutes that rounding leaves go to the first, most harmful, decisions. */
function shareMinutes(weights: readonly number[]): readonly number[] {
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
  const shares = weights.map((weight) => Math.floor((MINUTES.decisions * weight) / sum(weights)));
  const left = MINUTES.decisions - sum(shares);
  return shares.map((share, index) => Math.min(MAX_MINUTES_EACH, share + Number(index < left)));
}
