/** What weighs on a guideline once the answers on this page are recorded. */
import type { Matter, VerdictBasis } from '../../../model/guideline-verdict.ts';
import { fields } from './form/page-data.ts';
import { editedState, endOfRisk } from './form/states.ts';
import { edits } from './form/storage.ts';

/** `rows` are those that the action table shows, which has each open risk with today's title and severity. */
export function mattersAfterAnswers({ matters }: VerdictBasis, number: string, rows: readonly HTMLElement[]): readonly Matter[] {
  const risks = rows.filter(({ dataset }) => dataset.kind === 'risk');
  const remaining = matters.flatMap((matter): Matter | [] => {
    if (matter.kind !== 'risk' && matter.kind !== 'draft') return isOpen(matter) ? matter : [];
    const row = risks.find(({ dataset }) => dataset.id === matter.id);
    return row ? { ...matter, ...(edits.has(row.dataset.follows ?? '') && wordsOf(row)) } : [];
  });
  const raised = risks.filter(({ dataset }) => dataset.id === undefined && dataset.guideline === number);
  return [...remaining, ...raised.map((row, index): Matter => ({ kind: 'risk', id: `raised ${index}`, ...wordsOf(row) }))];
}

function wordsOf(row: HTMLElement): Pick<Matter, 'title' | 'severity'> {
  return { title: row.querySelector('.action')?.textContent ?? '', severity: row.dataset.severity ?? '' };
}

/** A cover ends when its risk is fixed. */
function isOpen({ id, place, dismissedBy, coveredBy }: Matter): boolean {
  if (dismissedBy !== undefined) return edits.get(`dismissal dismissal:${dismissedBy}`)?.values.choice === 'reopen';
  const problem = `dismiss dismiss:${id}`;
  const keys = [problem, place === undefined ? undefined : fields.get(problem)?.sites?.[place]];
  if (keys.some((key) => key !== undefined && editedState(key) === 'dismissed')) return false;
  return coveredBy === undefined || coveredBy.some((risk) => endOfRisk(`risk ${risk}`) === 'fixed');
}
