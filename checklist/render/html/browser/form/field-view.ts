/** Shows a field wherever it stands: its boxes in `[data-field]`, and its inputs in `[data-inputs]`. */
import type { Field, InputName, Values } from '../../form/model.ts';
import { all, create, unfold } from '../dom.ts';
import { discard, keep, untick, valuesOf } from './answers.ts';
import { completed, isOutdated, lackOf, type Edit, type Lack } from './edit.ts';
import { data, fields } from './page-data.ts';
import { contradicted, effectOnAssignment } from './statements.ts';
import { edits } from './storage.ts';
import { describe, labelOf, namesOf, plain, severityOf, textOf } from './values.ts';
import { button, labelledInput, type Input } from './widgets.ts';

const WAITS = 'This answer waits on the page, and is not saved yet.';

const slots = new Map<string, readonly HTMLElement[]>();
/** The fields whose recorded words the chair is editing. */
const opened = new Set<string>();
let lastId = 0;

const slotsOf = (key: string): readonly HTMLElement[] => slots.get(key)?.filter((slot) => slot.isConnected) ?? [];
const inputsIn = (slot: HTMLElement): readonly Input[] => [...slot.querySelectorAll<Input>('[name]')];

export function findSlots(within: ParentNode): void {
  for (const slot of all('[data-field], [data-inputs]', within)) {
    const key = slot.dataset.field ?? slot.dataset.inputs ?? '';
    slots.set(key, [...slotsOf(key), slot]);
  }
}

export function unfoldField(key: string): void {
  for (const slot of slotsOf(key)) unfold(slot);
}

/** Goes to the input that lacks something, or else to the first input or box. Of several copies, it takes that after `from`. */
export function focusField(key: string, from?: HTMLElement): void {
  const candidates = slotsOf(key).slice(from ? slotsOf(key).indexOf(from) : 0);
  const [input] = ['[aria-invalid]', '[name]', 'input'].flatMap((selector) => candidates.flatMap((slot) => all(selector, slot)));
  if (input === undefined) return;
  unfold(input);
  input.focus();
}

/** While the chair types, the inputs stay, even if the words come to equal the record's. */
export function setOpened(key: string, isOpened: boolean): void {
  if (isOpened) opened.add(key);
  else opened.delete(key);
}

export function showField(key: string): void {
  const field = fields.get(key);
  if (field === undefined) return;
  const values = valuesOf(key);
  const names = namesOf(field.kind, values);
  const isOpen = edits.has(key) || opened.has(key) || field.kind === 'assignment' || field.fills !== undefined;
  for (const slot of slotsOf(key)) {
    const { only } = slot.dataset;
    // A due date is given in the action table.
    const shown = names.filter((name) => isOpen && (only ? name === only : name !== 'due'));
    if (slot.dataset.field === undefined) showInputs(slot, key, field, shown);
    else showBoxes(slot, key, !isOpen && names.length > 0 && (field.risk && fields.has(field.risk) ? field.risk : key));
    if (slot.hasChildNodes()) Object.assign(slot, { role: 'group', ariaLabel: labelOf(field) });
  }
}

/** `edited` is the key of the field that the Edit button opens. */
function showBoxes(slot: HTMLElement, key: string, edited: string | false): void {
  const { choice } = valuesOf(key);
  for (const box of slot.querySelectorAll('input')) Object.assign(box, { disabled: false, checked: box.value === choice });
  for (const earlier of all('button', slot)) earlier.remove();
  if (edited === false) return;
  const open = (): void => {
    opened.add(edited);
    showField(edited);
    focusField(edited);
  };
  slot.append(button('Edit', open, 'as-link'));
  // A recorded risk has a box for that.
  if (!choice || choice === 'risk') return;
  const withdraw = (): void => {
    untick(key, choice);
    focusField(key, slot);
  };
  slot.append(button('Withdraw', withdraw, 'as-link'));
}

function showInputs(slot: HTMLElement, key: string, field: Field, names: readonly InputName[]): void {
  const [edit, values] = [edits.get(key), valuesOf(key)];
  const isCell = slot.dataset.only !== undefined;
  if (String(inputsIn(slot).map(({ name }) => name)) !== String(names))
    slot.replaceChildren(...names.map((name) => labelledInput(name, field.kind, !isCell)));
  for (const remark of all('p', slot)) remark.remove();
  const lack = edit && lackOf(edit);
  for (const input of inputsIn(slot)) {
    showValue(input, values, field);
    showLack(input, slot, lack);
  }
  if (lack && lack.name === undefined) slot.append(create('p', { className: 'lack' }, `${lack.message} ${WAITS}`));
  const printed = isCell ? names.map((name) => textOf(values, name)).join('') : edit && minute(key, edit);
  if (printed) slot.append(create('p', { className: 'paper' }, printed));
  const isFirst = !isCell || (field.kind === 'assignment' && names.includes('owner'));
  if (edit && isOutdated(edit) && isFirst) slot.append(warning(key, edit));
}

function showValue(input: Input, values: Values, field: Field): void {
  const { kind, text } = field;
  const name = input.name as InputName;
  const value = name === 'severity' ? severityOf(values, field) : (values[name] ?? '');
  if (input.value !== value && !input.validity.badInput) input.value = value;
  if (name === 'why' && kind === 'risk') input.setAttribute('placeholder', values.choice === 'fixed' ? 'How it was fixed (optional)' : '');
  if (name === 'title' && kind === 'place') input.setAttribute('placeholder', plain(values.sentence ?? text));
}

function showLack(input: Input, slot: HTMLElement, lack: Lack | undefined): void {
  input.removeAttribute('aria-invalid');
  input.removeAttribute('aria-describedby');
  if (lack?.name !== input.name) return;
  const id = `lack-${++lastId}`;
  input.setAttribute('aria-invalid', 'true');
  input.setAttribute('aria-describedby', id);
  slot.append(create('p', { id, className: 'lack' }, `${lack.message} ${WAITS}`));
}

/** An edit in print. */
function minute(key: string, edit: Edit): string {
  const replaced = data.recorded[key]?.values.choice;
  const words = `${describe(edit.kind, completed(edit))} (${lackOf(edit) ? 'incomplete' : 'not yet recorded'})`;
  return replaced ? `${words}, in place of: ${replaced}` : words;
}

function warning(key: string, edit: Edit): HTMLElement {
  const { kind } = edit;
  const decision = (label: string, decide: (key: string) => void): HTMLElement =>
    button(label, () => {
      decide(key);
      focusField(key);
    });
  return create(
    'p',
    { className: 'warning' },
    `Since you entered this, ${kind === 'place' || kind === 'dismiss' ? 'the lines that it cites have moved or changed, or ' : ''}the record has changed. `,
    ...[...contradicted(edit), ...effectOnAssignment(edit)].map((line) => create('span', {}, `${line} `)),
    decision('Keep mine', keep),
    decision('Discard mine', discard),
  );
}
