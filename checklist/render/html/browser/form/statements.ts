/** What people have recorded on the subject of an edit, and which of that the edit did not know. */
import type { Signature, Statement } from '../../../../model/page-record.ts';
import type { Values } from '../../form/model.ts';
import { changedNames, completed, type Edit } from './edit.ts';
import { receiptsOf } from './fate.ts';
import { data, fields } from './page-data.ts';
import { state } from './storage.ts';
import { inWords, textOf } from './values.ts';

const NAMES = ['choice', 'title', 'severity', 'why', 'expires', 'owner', 'due'] as const;

/** `no-timeout@src/a.ts:4` for `dismiss:no-timeout@src/a.ts:4`, and `lost-mail` for `closure:lost-mail`. */
const subjectOf = (id: string): string => id.replace(/^(?:dismiss|dismissal|closure):/, '');
const problemOf = (id: string): string => subjectOf(id).replace(/@.*/s, '');
const assigns = ({ values }: Statement): boolean => (values.owner ?? values.due) !== undefined;
const isPartOf = (part: Values, whole: Values): boolean => NAMES.every((name) => !part[name] || textOf(part, name) === textOf(whole, name));

/** `dismiss:plaintext@src/a.ts:4`. On a later page, that line may hold another place. */
export const namesLine = (id: string): boolean => /@.*:\d+$/s.test(id);

/**
 * All that the answer to this id can replace or close: a conflict shows these, and "Keep mine" replaces no others.
 * The dismissal of one place meets the owner of its problem, and all of the problem if the page cannot tell which place it is.
 */
export function statementsOn(id: string): readonly Statement[] {
  const ofProblem = data.statements.filter(({ about }) => about.includes(problemOf(id)));
  const isOwn = ({ about }: Statement): boolean => about.includes(subjectOf(id));
  const isFound = !namesLine(id) && (fields.has(`dismiss ${id}`) || ofProblem.some(isOwn));
  return isFound ? ofProblem.filter((one) => isOwn(one) || assigns(one)) : ofProblem;
}

/** Those that were recorded after the edit was begun, and say something else. */
function newsFor(edit: Edit): readonly Statement[] {
  const known = [{ values: completed(edit) }, ...(edit.shown ?? [{ values: edit.base ?? {} }])];
  const isKnown = ({ values, where }: Statement): boolean =>
    known.some((one: Pick<Statement, 'values' | 'where'>) => isPartOf(values, one.values) && (one.where ?? where) === where);
  return statementsOn(edit.id).filter((one) => !isKnown(one));
}

/** `Recorded by Ann on 2027-01-08: Dismissed · The proxy ends requests` */
function sentence(verb: string, { by, on }: Signature, { values, where }: Pick<Statement, 'values' | 'where'>): string {
  const words = inWords(
    { ...values, choice: values.choice === 'dismiss' ? 'dismissed' : (values.choice ?? (values.title && 'risk')) },
    NAMES,
  );
  return `${verb}${by ? ` by ${by}` : ''}${on ? ` on ${on}` : ''}: ${words}${where ? ` (${where})` : ''}`;
}

/** What the edit contradicts, and who said so. That is what is new, or else what was taken back, or else all that is recorded. */
export function contradicted(edit: Edit): readonly string[] {
  const [all, news] = [statementsOn(edit.id), newsFor(edit)];
  const gone = (edit.shown ?? []).filter(({ values }) => !all.some((one) => isPartOf(values, one.values)));
  if (news.length > 0 || gone.length === 0)
    return [...new Set((news.length > 0 ? news : all).map((one) => sentence('Recorded', one, one)))];
  const refusal = receiptsOf(edit, state.browser ?? state.by).flatMap(({ refused = [] }) => refused.filter(({ id }) => id === edit.id));
  return gone.map((one) => sentence('Withdrawn', refusal.at(-1) ?? {}, one));
}

/** What "Keep mine" does to another person's owner or date: `Keeping yours replaces the owner "ops".` */
export function effectOnAssignment(edit: Edit): readonly string[] {
  const assigned = newsFor(edit).filter(assigns);
  const replaced = assigned.flatMap(({ values: { owner, due } }) => [
    ...(owner && changedNames(edit).includes('owner') ? [`the owner "${owner}"`] : []),
    ...(due && changedNames(edit).includes('due') ? [`the date ${due}`] : []),
  ]);
  if (replaced.length > 0) return [`Keeping yours replaces ${replaced.join(' and ')}.`];
  const endsWork = edit.kind === 'dismiss' || (edit.kind === 'risk' && Boolean(edit.values.choice));
  return endsWork && assigned.length > 0 ? ['Keeping yours closes the work that was assigned.'] : [];
}
