/** Decides whether the browser may forget an edit. The rule is the same for every kind of field. */
import type { Receipt } from '../../../../model/page-record.ts';
import type { Kind, Values } from '../../form/model.ts';
import { changedNames, completed, keyOf, lackOf, type Edit } from './edit.ts';
import { data, lastImport, receiptsFrom } from './page-data.ts';
import { textOf } from './values.ts';

/** What these fields say when the record has no entry for them. All others are blank then. */
const WITHOUT_ENTRY: Readonly<Partial<Record<Kind, Values>>> = { risk: { choice: 'withdraw' }, dismissal: { choice: 'reopen' } };

/** `sender` is the browser, or the chair's name if it has saved nothing since 0.17.0. */
export function fateOf(edit: Edit, sender: string): 'recorded' | 'in conflict' | 'pending' {
  const isImported = edit.savedAt !== undefined && lastImport(sender) >= edit.savedAt;
  // The latest import decides: an answer that was recorded, then replaced by another person's and refused, is in conflict.
  const latest = receiptsOf(edit, sender).findLast(({ refused }) => refused !== undefined);
  const isReceipted = latest?.refused?.every(({ id }) => id !== edit.id) === true;
  if (isReceipted || isHeld(edit, isImported)) return 'recorded';
  return isImported ? 'in conflict' : 'pending';
}

/** The imports of the files that had this very edit. */
export function receiptsOf({ savedAt, savedAgain = [] }: Edit, sender: string): readonly Receipt[] {
  return receiptsFrom(sender).filter(({ saved }) => saved === savedAt || savedAgain.includes(saved));
}

/** The record has the same choice, and the same text in each input that the chair has changed. */
function isHeld(edit: Edit, isImported: boolean): boolean {
  const { values = WITHOUT_ENTRY[edit.kind] ?? {}, isOpen } = data.recorded[keyOf(edit)] ?? {};
  // Equal words still have to be sent if they undo an earlier file, or renew a stale answer. An incomplete edit has yet to get its words.
  const hasMoreToSay = edit.corrects === true || isOpen === true || lackOf(edit) !== undefined;
  if (!data.hasRecord || (hasMoreToSay && !isImported)) return false;
  // The record has a location in another form, so only an import can vouch for a corrected one.
  return (['choice', ...changedNames(edit)] as const).every((name) =>
    name === 'location' ? !edit.corrects : textOf(completed(edit), name) === textOf(values, name),
  );
}
