/** Judges an edit: what it changes, and whether it is complete and can be saved. */
import { faultOf } from '../../../../model/answer-fault.ts';
import type { Statement } from '../../../../model/page-record.ts';
import type { InputName, Kind, Values } from '../../form/model.ts';
import { data, fields, prefilled } from './page-data.ts';
import { isBlank, isCorrection, namesOf, plain, RISK_OUTCOMES, severityOf, textOf } from './values.ts';

/** The input of one field that differs from the record, or from a saved file. Browsers hold edits of earlier releases, so only add keys. */
export interface Edit {
  readonly kind: Kind;
  readonly id: string;
  readonly label: string;
  /** That of the page on which it was begun. */
  readonly seen: string;
  readonly values: Values;
  /** What the field showed on that page. */
  readonly base?: Values | undefined;
  /** What people had recorded on its subject then. */
  readonly shown?: readonly Pick<Statement, 'about' | 'values' | 'where'>[] | undefined;
  readonly guideline?: number | undefined;
  /** It clears the box of a recorded answer. */
  readonly removes?: boolean;
  /** Of an outcome: what its page listed. */
  readonly listed?: string;
  /** The names that any saved file gave. */
  readonly sent?: readonly InputName[] | undefined;
  /** It was changed after a save, so it stays until the record has a file with that change. */
  readonly corrects?: boolean;
  /** When its last change was first saved. */
  readonly savedAt?: string | undefined;
  /** The times of the later files that had it unchanged. Edits that 0.19.0 or earlier saved lack it. */
  readonly savedAgain?: readonly string[] | undefined;
  /** After "Keep mine" on a page that no longer has its field: the states of the entries that it may replace. */
  readonly replaces?: readonly string[] | undefined;
}

export interface Lack {
  /** Undefined if no other input would help. */
  readonly name?: InputName;
  readonly message: string;
}

export const keyOf = ({ kind, id }: Edit): string => `${kind} ${id}`;

/** The code or the record has changed since it was begun. */
export const isOutdated = (edit: Edit): boolean => edit.seen !== fields.get(keyOf(edit))?.seen;

/** The inputs that the chair has changed, with those that an earlier file gave. */
export function changedNames(edit: Edit): readonly InputName[] {
  const { kind, values, sent = [], base = isOutdated(edit) ? {} : prefilled(keyOf(edit)) } = edit;
  return namesOf(kind, values).filter((name) => sent.includes(name) || textOf(completed(edit), name) !== textOf(base, name));
}

/** Its values, with the title and the severity that a place's risk takes if it has none. */
export function completed(edit: Edit): Values {
  const { kind, values, label } = edit;
  if (kind !== 'place' || values.choice !== 'risk') return values;
  const sentence = values.sentence ?? fields.get(keyOf(edit))?.text ?? label;
  return { ...values, title: textOf(values, 'title') || sentence, severity: severityOf(values, fields.get(keyOf(edit))) };
}

/** What the import would refuse. Such an edit waits on the page. */
export function lackOf(edit: Edit): Lack | undefined {
  const { kind, values, removes } = edit;
  const { giving, withdrawing } = fields.get(keyOf(edit))?.obstacles ?? {};
  const takesBack = isCorrection(kind) ? values.choice === 'withdraw' || values.choice === 'reopen' : isWithdrawal(edit);
  const obstacle = takesBack ? removes && withdrawing : giving;
  if (obstacle) return { message: plain(obstacle) };
  if (takesBack && kind !== 'closure') return undefined;
  const inputs = Object.fromEntries(namesOf(kind, values).map((name) => [name, textOf(completed(edit), name)]));
  // In UTC, like every date of the record.
  const today = new Date().toISOString().slice(0, 'YYYY-MM-DD'.length);
  return faultOf({ ...inputs, judgement: judgementOf(edit) }, today);
}

function judgementOf({ kind, values: { choice = '' } }: Edit): string | undefined {
  if (kind === 'risk') return RISK_OUTCOMES[choice]?.outcome;
  return kind === 'dismissal' ? 'dismiss' : choice;
}

/** The import keeps a complete answer to a place that is gone. */
export function canSave(edit: Edit): boolean {
  const { kind, removes, replaces } = edit;
  const key = keyOf(edit);
  if (fields.has(key) || replaces !== undefined) return !lackOf(edit);
  if (isWithdrawal(edit)) return !removes;
  return !lackOf(edit) && (kind === 'dismiss' || (kind === 'place' && !data.recorded[key]));
}

/** It is blank, and takes back no more than an earlier file gave, or a whole recorded answer. */
export function isWithdrawal(edit: Edit): boolean {
  return isBlank(edit.kind, edit.values) && (edit.kind !== 'assignment' || changedNames({ ...edit, sent: [] }).length === 0);
}
