/** Prints the controls of a field, and collects the fields for the script. */
import type { Review } from '../../../model/review.ts';
import { visible } from '../../../../src/base/visible.ts';
import type { FormSources } from '../../html.ts';
import { capitalised } from '../../phrases.ts';
import { dataScript, h, type Child } from '../h.ts';
import type { Field, PageData } from './model.ts';
import { recordedOf } from './recorded.ts';

export interface Controls {
  readonly buttons: Child;
  readonly inputs: Child;
}

type Asked = Omit<Field, 'seen'>;

export interface Fields {
  /** Gives the field's key. A field may be added more than once. */
  readonly add: (field: Asked) => string;
  readonly controls: (field: Asked, choices: readonly string[]) => Controls;
  readonly isRecorded: (key: string) => boolean;
  /** The data of the fields that were added so far. */
  readonly data: () => Child;
}

export const NO_CONTROLS: Controls = { buttons: undefined, inputs: undefined };

export function formFields(review: Review, sources: FormSources | undefined): Fields {
  const fields = new Map<string, Asked>();
  const recorded = recordedOf(review);

  function add(field: Asked): string {
    const key = `${field.kind} ${field.id}`;
    const shownBy = field.shownBy && [...(fields.get(key)?.shownBy ?? []), ...field.shownBy];
    fields.set(key, { ...field, text: visible(field.text), where: field.where && visible(field.where), ...(shownBy && { shownBy }) });
    return key;
  }

  /** The script enables the boxes. */
  function controls(field: Asked, choices: readonly string[]): Controls {
    const key = add(field);
    const { values: { choice } = {}, isOpen, note } = recorded.get(key) ?? {};
    const boxes = [...new Set([...choices, ...(choice === undefined ? [] : [choice])])].map((value) => {
      const box = h('input', { type: 'checkbox', value, checked: value === choice && !isOpen, disabled: true });
      return h('label', {}, box, h('span', {}, capitalised(value)));
    });
    const isEarlierOutcome = field.kind === 'outcome' && !review.conclusion?.meeting?.proposed;
    const prompt = isEarlierOutcome && h('span', { class: 'live' }, ' Choose again to sign for this review.');
    return {
      buttons: h('span', { class: 'choice', 'data-field': key }, boxes),
      inputs: [note && h('p', { class: 'form-note' }, note, prompt), h('div', { class: 'fields', 'data-inputs': key })],
    };
  }

  const { commit, uncommitted = [] } = review.repository;
  const dataOf = ({
    identity,
    formerIdentity,
    record: { receipts, statements, obstacles },
    bases,
    listed,
    seen,
  }: FormSources): PageData => ({
    identity,
    formerIdentity,
    page: {
      repository: review.repository.name,
      service: review.service,
      commit,
      uncommitted: commit === undefined ? undefined : uncommitted,
    },
    receipts,
    statements,
    hasRecord: review.answers !== undefined,
    bases,
    listed,
    seenOfAdded: seen('added'),
    fields: [...fields.values()].map((field) => {
      const token = field.fills ? '' : seen(field.id);
      return { ...field, seen: token, obstacles: obstacles(field.id, token), seenOfProblem: field.problem && seen(field.problem) };
    }),
    recorded: Object.fromEntries(recorded),
  });

  return { add, controls, isRecorded: (key) => recorded.has(key), data: () => sources && dataScript('form-data', dataOf(sources)) };
}
