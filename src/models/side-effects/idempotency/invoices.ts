/** A Lightning invoice is the key of its payment: the node refuses to pay it twice, but a payee issues a new one whenever it is asked. */
import { contains } from '../../../link/ir/index.ts';
import { libraryCallees, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import type { Attempt } from '../requests/fresh-values.ts';
import { memberSent } from '../requests/payload.ts';
import type { KeyAssessment } from './key-value.ts';

export function assessInvoice(program: Program, ref: CallRef, field: string, attempt: Attempt): KeyAssessment {
  const invoice = memberSent(program, ref, (name) => name === field);
  return invoice !== undefined && isFetchedIn(program, invoice, attempt) ? 'per-attempt' : 'unknown';
}

/** `pr` in `const { pr } = await (await fetch(url)).json()`. */
function isFetchedIn(program: Program, ref: Ref, attempt: Attempt): boolean {
  const { unit } = ref;
  const value = unit.value(ref.id);
  if (value?.kind === 'awaited') return isFetchedIn(program, { ...ref, id: value.value }, attempt);
  if (value?.kind === 'member') return typeof value.property === 'string' && isFetchedIn(program, { ...ref, id: value.object }, attempt);
  const call = unit.callOf(ref.id);
  if (call === undefined) return false;
  if (unit.methodName(call) === 'json') return isFetchedIn(program, { ...ref, id: call.callee }, attempt);
  const isRepeated =
    attempt.functions.has(`${unit.path}#${String(call.function)}`) || (unit === attempt.unit && contains(attempt.span, call.span));
  return isRepeated && libraryCallees(program, { ...ref, call }).some(({ library }) => library.category === 'http');
}
