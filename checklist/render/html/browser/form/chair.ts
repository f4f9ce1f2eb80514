/** The chair's name. Two chairs may share a browser, so only they can say whether a new name corrects the last one. */
import { create } from '../dom.ts';
import { sign } from './answers.ts';
import { edits, state } from './storage.ts';
import { fill } from './widgets.ts';

const name = create('input', { type: 'text', autocomplete: 'name', placeholder: 'It signs your answers' });
const corrects = create('input', { type: 'checkbox' });
const question = create('span', {});
const correction = create('label', { className: 'correction' }, corrects, question);
const printed = create('p', { className: 'paper' });

export function placeChair(): void {
  document.querySelector('#chair')?.append(create('label', {}, create('span', {}, 'Your name'), name), correction, printed);
  name.addEventListener('input', () => sign(name.value));
  corrects.addEventListener('change', () => sign(state.by, corrects.checked ? state.signed : undefined));
}

export function showChair(): void {
  const { by, signed = '', formerly } = state;
  const former = formerly ?? signed;
  if (name.value !== by) name.value = by;
  corrects.checked = formerly !== undefined;
  const isRenamed = former !== '' && !['', former].includes(by.trim());
  correction.hidden = !isRenamed || ![...edits.values()].some(({ sent }) => sent);
  fill(question, `I am ${former}. Correct the name on my saved answers.`);
  fill(printed, by && `Answers by ${by}`);
}
