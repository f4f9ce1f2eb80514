/** Records the answers of a saved page. One that the file refuses does not hold back the others. */
import {
  refusalOf,
  type Context,
  type Entry,
  type ImportPlan,
  type SavedAnswer,
  type SavedAnswers,
} from '../../../checklist/answers/record/index.ts';
import { EntryFaults, type EntryFault } from '../../../checklist/answers/index.ts';
import type { Outcome, Recorder } from './recorder.ts';

type Planner = (page: SavedAnswers, entries: readonly Entry[], context: Context) => ImportPlan;

interface RecordedPage {
  readonly outcomes: readonly Outcome[];
  readonly plan: ImportPlan | undefined;
}

export async function recordPage(recorder: Recorder, page: SavedAnswers, planFor: Planner): Promise<RecordedPage> {
  try {
    let plan: ImportPlan | undefined;
    const outcomes = await recorder.recordPlanned((entries, context) => (plan = planFor(page, entries, context)));
    return { outcomes, plan };
  } catch (error) {
    const sifted = error instanceof EntryFaults ? withoutRefused(page, error.faults) : page;
    // A file that takes nothing, such as a read-only one, is no answer's fault.
    if (sifted.answers.length === page.answers.length) throw error;
    return recordPage(recorder, sifted, planFor);
  }
}

function withoutRefused(page: SavedAnswers, faults: readonly EntryFault[]): SavedAnswers {
  const faultOf = ({ seen }: SavedAnswer): EntryFault | undefined =>
    faults.find(({ origin }) => origin?.section === seen.section && origin.ids.some((id) => seen.ids.includes(id)));
  const bad = page.answers.flatMap((answer) => {
    const reason = faultOf(answer)?.reason.replaceAll('\n', '; ');
    return reason === undefined ? [] : refusalOf(answer.ids[0] ?? '', answer, answer.seen, reason);
  });
  return { ...page, answers: page.answers.filter((answer) => faultOf(answer) === undefined), bad: [...page.bad, ...bad] };
}
