/** The answers that an import left out: what the record has instead, and the step that keeps one's own. */
import { all, create } from '../dom.ts';
import { addRiskAgain } from './added-risks.ts';
import { change, discard, keep } from './answers.ts';
import { changedNames, completed, keyOf, lackOf, type Edit } from './edit.ts';
import { fields } from './page-data.ts';
import { dismissalsOf } from './reopened-problems.ts';
import { contradicted, effectOnAssignment, statementsOn } from './statements.ts';
import { refused } from './storage.ts';
import { answerCount, describe } from './values.ts';
import { button, fill } from './widgets.ts';

export const conflicts = create('div', { id: 'conflicts', className: 'form-notice' });

interface Step {
  readonly label: string;
  readonly take: () => void;
}

export function showConflicts(): void {
  const items = [...refused.values()].map(conflictItem);
  const fate = items.length === 1 ? 'is in conflict with the record, and does' : 'are in conflict with the record, and do';
  const summary = `${answerCount(items.length)} of yours ${fate} not count. This page shows and counts what is recorded. If you keep yours, save and import again.`;
  conflicts.hidden = items.length === 0;
  fill(conflicts, create('p', {}, summary), create('ul', {}, ...items));
}

function conflictItem(edit: Edit): HTMLElement {
  const records = contradicted(edit);
  const buttons = [stepThatKeeps(edit), { label: 'Discard mine', take: () => discard(keyOf(edit)) }].map(({ label, take }) =>
    button(label, () => {
      take();
      (conflicts.querySelector('button') ?? all('[data-saves]')[0])?.focus();
    }),
  );
  const lines = [
    `Yours: ${describe(edit.kind, completed(edit))}`,
    ...(records.length > 0 ? records : ['Nothing is recorded.']),
    ...effectOnAssignment(edit),
    lackOf(edit)?.message,
  ];
  const paragraphs = lines.flatMap((text) => (text === undefined ? [] : create('p', {}, text)));
  return create('li', {}, create('p', {}, create('strong', {}, edit.label)), ...paragraphs, ...buttons);
}

/** An owner needs open work, and an answer about a risk needs the risk. Any other answer only has to be sent again. */
function stepThatKeeps(edit: Edit): Step {
  const { kind, id, values } = edit;
  const [key, dismissals, closure] = [keyOf(edit), dismissalsOf(id), `closure closure:${id}`];
  const plain = { label: 'Keep mine', take: () => keep(key) };
  if (fields.has(key)) return plain;
  const isAboutRisk = kind === 'risk' || kind === 'closure' || kind === 'assignment';
  if (isAboutRisk && statementsOn(id).length === 0) return { label: 'Add the risk again and keep mine', take: () => addRiskAgain(edit) };
  const reopenProblem = (): void => {
    for (const dismissal of dismissals) change(dismissal, { choice: 'reopen' });
    keep(key);
  };
  const reopenRisk = (): void => {
    change(closure, { ...Object.fromEntries(changedNames(edit).map((name) => [name, values[name]])), choice: 'reopen' });
    discard(key);
  };
  const label = 'Reopen and keep mine';
  if (kind === 'assignment' && dismissals.length > 0) return { label, take: reopenProblem };
  if (kind === 'assignment' && fields.has(closure)) return { label, take: reopenRisk };
  // The import reopens a risk whose title or severity is corrected.
  const corrects = values.choice ? kind === 'added' : kind === 'risk';
  return corrects && fields.has(closure) ? { ...plain, label } : plain;
}
