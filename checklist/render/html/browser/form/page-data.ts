/** The fields of this page, and what was recorded when it was written. */
import type { Receipt } from '../../../../model/page-record.ts';
import type { Field, PageData, Values } from '../../form/model.ts';

const NO_FORM: PageData = {
  identity: '',
  page: { repository: '', service: undefined, commit: undefined },
  receipts: [],
  statements: [],
  hasRecord: false,
  bases: [],
  listed: '',
  seenOfAdded: '',
  fields: [],
  recorded: {},
};

const json = document.querySelector('#form-data')?.textContent;
export const data = json ? (JSON.parse(json) as PageData) : NO_FORM;

/** By key. It grows by the risks that the chair adds. */
export const fields = new Map<string, Field>(data.fields.map((field) => [`${field.kind} ${field.id}`, field]));

/** What a field shows until it is edited. */
export function prefilled(key: string): Values {
  const { values, isOpen } = data.recorded[key] ?? {};
  return { ...values, ...(isOpen && { choice: '' }) };
}

/** The files that the record has from this browser or chair. */
export function receiptsFrom(sender: string): readonly Receipt[] {
  return data.receipts.filter(({ from }) => from.includes(sender.normalize().trim()));
}

/** When the last of them was saved. */
export function lastImport(sender: string): string {
  return receiptsFrom(sender).reduce((last, { saved }) => (saved > last ? saved : last), '');
}
