/** What is wrong with an answer from the page. The page asks before it saves one, and the import before it records one. */
import { typedDate } from '../../src/base/typed-date.ts';

export const YES = /^(?:yes|y|true)\.?$/i;
export const NO = /^(?:no|n|false)\.?$/i;

const INPUTS = ['title', 'why', 'expires', 'location', 'owner', 'due'] as const;
type Input = (typeof INPUTS)[number];

/** An input that the answer does not have is undefined, and one that was left blank is empty. */
export interface GivenAnswer extends Readonly<Partial<Record<Input, string | undefined>>> {
  /** `fine` for a hotspot, `dismiss` for a problem, or the outcome of a risk. */
  readonly judgement?: string | undefined;
}

export interface AnswerFault {
  readonly name: Input;
  readonly message: string;
}

const REASON_REQUESTS: ReadonlyMap<string, string> = new Map([
  ['fine', 'Say why this is fine.'],
  ['dismiss', 'Say why this is no problem.'],
  ['accepted', 'Say why this risk is accepted.'],
  ['rejected', 'Say why this risk is dismissed.'],
]);

/** A browser gives the year 0002 while the user is still typing 2027. */
const FIRST_DAY = '2000-01-01';

/** The first fault, in the order of the inputs. Without `today`, an acceptance may have ended. */
export function faultOf(answer: GivenAnswer, today?: string): AnswerFault | undefined {
  return INPUTS.map((name) => ({ name, message: requestFor(name, answer, today) })).find(({ message }) => message !== '');
}

function requestFor(name: Input, answer: GivenAnswer, today: string | undefined): string {
  const { judgement = '' } = answer;
  const text = answer[name]?.trim() ?? '';
  const isDayFrom = (first = FIRST_DAY): boolean => (typedDate(text) ?? '') >= first;
  if (text.includes('\uFFFD')) return 'Replace the character \uFFFD, which stands for one that was lost.';
  if (name === 'title') return answer.title !== undefined && text === '' ? 'Say what can go wrong.' : '';
  if (name === 'due') return text === '' || isDayFrom() ? '' : 'Give a whole date, or delete it.';
  if (name === 'expires')
    return judgement !== 'accepted' || isDayFrom(today) ? '' : `Give the last day of the acceptance, ${today ?? 'today'} or later.`;
  if (name !== 'why') return '';
  // The answers file would read `dismissed: no` as the opposite.
  if (judgement === 'dismiss' && (YES.test(text) || NO.test(text))) return 'Say why this is no problem, in more than a yes or a no.';
  return text === '' ? (REASON_REQUESTS.get(judgement) ?? '') : '';
}
