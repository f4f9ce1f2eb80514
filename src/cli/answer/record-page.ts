/** Records the answers of a saved page. One that the file refuses does not hold back the others. */
import {
  refusalOf,
  type Context,
  type Entry,
  type ImportPlan,
  type SavedAnswer,
  type SavedAnswers,
} from '../../../checklist/answers/record/index.ts';
import { InputError } from '../../base/input-error.ts';
import type { Outcome, Recorder } from './recorder.ts';

type Planner = (page: SavedAnswers, entries: readonly Entry[], context: Context) => ImportPlan;

interface RecordedPage {
  readonly outcomes: readonly Outcome[];
  readonly plan: ImportPlan | undefined;
}

export async function recordPage(recorder: Recorder, page: SavedAnswers, planFor: Planner): Promise<RecordedPage> {
  const record = async (saved: SavedAnswers): Promise<RecordedPage> => {
    let plan: ImportPlan | undefined;
    const outcomes = await recorder.recordPlanned((entries, context) => (plan = planFor(saved, entries, context)));
    return { outcomes, plan };
  };
  const check = (answers: readonly SavedAnswer[]): void =>
    recorder.check((entries, context) => planFor({ ...page, answers }, entries, context));
  try {
    return await record(page);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // A file that takes nothing, such as a read-only one, is no answer's fault.
    check([]);
    const sifted = withAnswers({ ...page, answers: [] }, page.answers, check);
    if (sifted.answers.length === page.answers.length) throw error;
    return record(sifted);
  }
}

/** Adds the answers that pass the check beside those that the page has, and notes the others as bad. Halving finds them in few steps. */
function withAnswers(page: SavedAnswers, more: readonly SavedAnswer[], check: (answers: readonly SavedAnswer[]) => void): SavedAnswers {
  const answers = [...page.answers, ...more];
  try {
    check(answers);
    return { ...page, answers };
  } catch (error) {
    const [first] = more;
    if (!(error instanceof InputError) || first === undefined) throw error;
    if (more.length > 1) {
      const half = Math.ceil(more.length / 2);
      return withAnswers(withAnswers(page, more.slice(0, half), check), more.slice(half), check);
    }
    const fault = error.message.replace(/^nothing was recorded\n|^entry \d+: /gm, '').replaceAll('\n', '; ');
    return { ...page, bad: [...page.bad, refusalOf(first.ids[0] ?? '', first, first.seen, fault)] };
  }
}
