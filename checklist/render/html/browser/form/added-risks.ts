/** The risks that the page did not list. Each has a card under its guideline, whose number is part of its id. */
import type { Values } from '../../form/model.ts';
import { all, create } from '../dom.ts';
import { change, discard } from './answers.ts';
import { keyOf, type Edit } from './edit.ts';
import { findSlots, focusField } from './field-view.ts';
import { data, fields } from './page-data.ts';
import { edits } from './storage.ts';
import { DEFAULT_SEVERITY, randomDigits } from './values.ts';
import { button, withData } from './widgets.ts';

/** For a risk that had none. */
const GENERAL_GUIDELINE = 10;

const cards = new Map<string, HTMLElement>();

function addField(id: string): number {
  const guideline = Number.parseInt(id.slice('added-g'.length), 10);
  fields.set(`added ${id}`, { kind: 'added', id, text: `Added risk under guideline ${guideline}`, seen: data.seenOfAdded, guideline });
  return guideline;
}

/** Gives its id. */
export function addRisk(guideline: string, values: Values = {}): string {
  const id = `added-g${guideline}-${randomDigits(4)}`;
  addField(id);
  change(`added ${id}`, { severity: DEFAULT_SEVERITY, ...values, choice: 'risk' });
  focusField(`added ${id}`);
  return id;
}

/** Keeps an answer about a risk that its author has deleted: the risk is added as the page showed it, and takes the answer. */
export function addRiskAgain(edit: Edit): void {
  const { kind, label, values, shown = [], guideline = GENERAL_GUIDELINE } = edit;
  const before = shown.find((one) => one.values.title !== undefined)?.values;
  const id = addRisk(String(guideline), { title: label, ...before, ...values });
  if (kind === 'risk' && values.choice) edits.set(`risk ${id}`, { kind, id, label, values, seen: data.seenOfAdded, replaces: [] });
  discard(keyOf(edit));
}

function addCard(key: string, guideline: number): void {
  const [adder] = all(`[data-adds="${guideline}"]`);
  const remove = button('Remove', () => {
    change(key, { choice: '' });
    adder?.focus();
  });
  const inputs = withData(create('div', { className: 'fields' }), { inputs: key });
  const card = create('div', { className: 'card added-risk' }, create('h3', {}, 'A risk that is not listed'), remove, inputs);
  adder?.before(card);
  cards.set(key, card);
  findSlots(card);
}

export function showAddedRisks(): void {
  for (const [key, card] of cards) {
    if (edits.get(key)?.values.choice) continue;
    card.remove();
    cards.delete(key);
  }
  for (const [key, { kind, id, values }] of edits) {
    if (kind !== 'added' || cards.has(key)) continue;
    const guideline = addField(id);
    if (values.choice) addCard(key, guideline);
  }
}
