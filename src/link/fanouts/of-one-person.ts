/** What belongs to one person: seldom many. Not a customer: that may be a company, and what it orders grows for as long as it stays. */
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { boundTo, callOf, textOf, wordOf } from '../clocks/words.ts';
import type { FileUnit } from '../program/unit.ts';
import { returnsOf } from '../tree/returns.ts';

export const person = /^(user|member|person|author|owner|patient|student)(Id|_id|ID)$/;

/** `accounts.filter((account) => account.holder === userId)`. */
export function keepsOnePerson(unit: FileUnit, call: CallEvent): boolean {
  const picked = wordOf(unit, call.callee) === 'filter' ? unit.facts.values[call.arguments[0]?.value ?? -1] : undefined;
  const [only, ...more] = picked?.kind === 'function' ? (unit.facts.functions[picked.function]?.body ?? []).filter(({ kind }) => kind !== 'compare') : [];
  const test = only?.kind === 'return' && only.value !== undefined && more.length === 0 ? unit.facts.values[only.value] : undefined;
  return test?.kind === 'binary' && /^===?$/.test(test.operator) && [test.left, test.right].some((id) => namesPerson(unit, id));
}

/** `users.filter((user) => isAdmin(user))`: a few of them. */
export function keepsAdministrators(unit: FileUnit, call: CallEvent): boolean {
  const picked = wordOf(unit, call.callee) === 'filter' ? unit.facts.values[call.arguments[0]?.value ?? -1] : undefined;
  return picked?.kind === 'function' && returnsOf(unit.facts.functions[picked.function]?.body ?? []).some(({ value }) => value !== undefined && asksForAdministrator(unit, value));
}

function asksForAdministrator(unit: FileUnit, id: ValueId): boolean {
  const value = unit.facts.values[id];
  if (value?.kind === 'choice') return value.operator === '&&' && value.options.some((one) => asksForAdministrator(unit, one));
  const said = value?.kind === 'binary' && /^===?$/.test(value.operator) ? value.right : (callOf(unit, id)?.callee ?? id);
  return /admin/i.test(textOf(unit.facts.values[said]) ?? wordOf(unit, said) ?? '');
}

function namesPerson(unit: FileUnit, id: ValueId): boolean {
  return [wordOf(unit, id), ...boundTo(unit, id)].some((name) => name !== undefined && person.test(name));
}
