/** A Lightning invoice is the key of its payment: the node refuses to pay it twice, but a payee issues a new one whenever it is asked. */
import { contains } from '../../../link/ir/index.ts';
import { httpMethodOf, libraryCallees, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import type { Attempt } from '../requests/fresh-values.ts';
import { memberSent } from '../requests/payload.ts';
import type { KeyAssessment } from './key-value.ts';

export function assessInvoice(program: Program, ref: CallRef, field: string, attempt: Attempt): KeyAssessment {
  const invoice = memberSent(program, ref, (name) => name === field);
  const request = invoice && requestBehind(invoice);
  if (invoice === undefined || request === undefined || !isRepeated(request, attempt)) return 'unknown';
  const value = invoice.unit.value(invoice.id);
  // LNURL issues its `pr` on a GET. Any other GET may read a stored invoice.
  const isLnurl = value?.kind === 'member' && value.property === 'pr';
  const isIssued = libraryCallees(program, request).some(
    (callee) => callee.library.category === 'http' && (isLnurl || httpMethodOf(program, request, callee)?.toUpperCase() === 'POST'),
  );
  return isIssued ? 'per-attempt' : 'unknown';
}

/** The `fetch` for `pr` in `const { pr } = await (await fetch(url)).json()`. */
function requestBehind(ref: Ref): CallRef | undefined {
  const { unit } = ref;
  const value = unit.value(ref.id);
  if (value?.kind === 'awaited') return requestBehind({ ...ref, id: value.value });
  if (value?.kind === 'member' && typeof value.property === 'string') return requestBehind({ ...ref, id: value.object });
  const call = unit.callOf(ref.id);
  if (call === undefined) return undefined;
  return unit.methodName(call) === 'json' ? requestBehind({ ...ref, id: call.callee }) : { ...ref, call };
}

function isRepeated({ unit, call }: CallRef, attempt: Attempt): boolean {
  return attempt.functions.has(`${unit.path}#${String(call.function)}`) || (unit === attempt.unit && contains(attempt.span, call.span));
}
