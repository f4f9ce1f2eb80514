/** Keeps the action table in step with the answers: a new risk and whatever is reopened join it, and what is dismissed leaves it. */
import type { Values } from '../../form/model.ts';
import { all, create } from '../dom.ts';
import { valuesOf } from './answers.ts';
import { completed } from './edit.ts';
import { findSlots, showField } from './field-view.ts';
import { fields, prefilled } from './page-data.ts';
import { editedState, endOfRisk } from './states.ts';
import { edits } from './storage.ts';
import { capitalised, isSame, plain, SEVERITIES, textOf } from './values.ts';
import { fill, withData } from './widgets.ts';

interface NewRisk {
  /** The id of a problem whose dismissal is taken back. */
  readonly problem?: string;
  readonly values: Values;
  readonly guideline: number | undefined;
  readonly where: readonly string[];
}

const groupOf = new Map([...fields].flatMap(([key, { fills = [] }]) => fills.map((place) => [place, key] as const)));
const newRows = new Map<string, HTMLElement>();
const correctedRows = new Set<HTMLElement>();

/** By the key of the field that holds the owner. The places that follow their group make one risk. */
function newRisks(): ReadonlyMap<string, NewRisk> {
  const risks = new Map<string, NewRisk>();
  for (const [key, edit] of edits) {
    const [field, group, values] = [fields.get(key), groupOf.get(key), completed(edit)];
    if (field?.problem !== undefined && values.choice === 'reopen') {
      const { problem, text: title, severity, guideline } = field;
      if (![...risks.values()].some((one) => one.problem === problem))
        risks.set(key, { problem, values: { title, severity }, guideline, where: [] });
    }
    // A correction that the chair keeps reopens its closed risk.
    if (edit.replaces && edit.kind === 'risk' && !values.choice) risks.set(key, { values, guideline: edit.guideline, where: [] });
    const opens = values.choice === (edit.kind === 'closure' ? 'reopen' : 'risk') && endOfRisk(`risk ${edit.id}`) === undefined;
    if (!field || !opens || prefilled(key).choice === 'risk' || !textOf(values, 'title')) continue;
    const holder = group !== undefined && isSame('place', valuesOf(group), edit.values) ? group : key;
    const where = [...(risks.get(holder)?.where ?? []), field.where ?? textOf(values, 'location')];
    risks.set(holder, { values, guideline: field.guideline, where });
  }
  return risks;
}

function addRow(body: HTMLElement, key: string, { guideline, problem }: NewRisk): HTMLElement {
  const inputs = problem === undefined ? key : `assignment ${problem}`;
  const row = create(
    'tr',
    {},
    create('td', {}, create('span', { className: 'badge' })),
    create('td', {}, create('span', { className: 'action' }), create('small', {})),
    ...['owner', 'due'].map((only) => create('td', {}, withData(create('div', {}), { inputs, only }))),
  );
  body.append(withData(row, { kind: problem === undefined ? 'risk' : 'problem', guideline: String(guideline) }));
  newRows.set(key, row);
  findSlots(row);
  showField(inputs);
  return row;
}

function showRisk(row: HTMLElement, values: Values): void {
  const severity = textOf(values, 'severity');
  row.dataset.severity = severity;
  for (const badge of all('td:first-child .badge', row)) fill(withData(badge, { tone: severity }), capitalised(severity));
  for (const title of all('.action', row)) fill(title, plain(textOf(values, 'title')));
}

function showRecordedRow(row: HTMLElement): void {
  const key = row.dataset.follows ?? '';
  const edit = edits.get(key);
  const isOver =
    edit?.kind === 'place' ? edit.values.choice !== 'risk' && editedState(key) !== 'waiting' : editedState(key) === 'dismissed';
  row.toggleAttribute('hidden', isOver);
  if (edit && row.dataset.kind === 'risk') correctedRows.add(row);
  if (correctedRows.has(row)) showRisk(row, edit ? completed(edit) : prefilled(key));
}

/** Puts a new or corrected risk where the next review will: before the problems of its severity. */
function rankOf({ dataset: { kind, severity = '' } }: HTMLElement): number {
  return 2 * (kind === 'action' ? SEVERITIES.length : SEVERITIES.indexOf(severity)) + Number(kind !== 'risk');
}

export function showActions(): void {
  const body = document.querySelector<HTMLTableElement>('#actions')?.tBodies[0];
  if (body === undefined) return;
  const risks = newRisks();
  for (const [key, row] of newRows) {
    if (risks.has(key)) continue;
    row.remove();
    newRows.delete(key);
  }
  for (const [key, risk] of risks) {
    const row = newRows.get(key) ?? addRow(body, key, risk);
    showRisk(row, risk.values);
    for (const where of all('small', row)) fill(where, risk.where.join(', '));
  }
  for (const row of all('[data-follows]', body)) showRecordedRow(row);
  const rows = [...body.rows].toSorted((a, b) => rankOf(a) - rankOf(b));
  for (const [index, row] of rows.entries()) if (body.rows[index] !== row) body.rows[index]?.before(row);
  document.querySelector('#no-actions')?.toggleAttribute(
    'hidden',
    rows.some(({ hidden }) => !hidden),
  );
}
