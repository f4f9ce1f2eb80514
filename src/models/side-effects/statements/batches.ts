/** `prisma.$transaction([a, b])`: no code runs between its statements, and if one throws, all are rolled back. */
import { search } from '../../../link/dataflow/index.ts';
import {
  argumentId,
  callsUpTo,
  contains,
  isBefore,
  usesOfValue,
  type CallEvent,
  type FileUnit,
  type Use,
  type ValueId,
} from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';

/** The batch transaction whose list contains the call, also through a variable or `push`. */
export function batchAround({ unit, call }: CallRef): CallEvent | undefined {
  const batches = unit.index.callsNamed.get('$transaction');
  if (batches === undefined) return undefined;
  // An awaited statement has already committed.
  const { visited: holders } = search([call.result], {
    next: (id) => (unit.value(id)?.kind === 'awaited' ? [] : usesOfValue(unit, id).flatMap((use) => statementHolder(unit, use) ?? [])),
  });
  return batches.find((batch) => {
    if (batch.function === call.function && contains(batch.span, call.span)) return true;
    const wasSent = callsUpTo(unit, batch, call.function).every((one) => isBefore(one, call));
    return !wasSent && holders.some((id) => id === argumentId(batch, 0));
  });
}

const LIST_COPIES: ReadonlySet<unknown> = new Set(['concat', 'filter']);

/** The value that has an unsent statement after this use. */
export function statementHolder(unit: FileUnit, use: Use): ValueId | undefined {
  if (use.as === 'argument' && ['push', 'unshift'].includes(unit.callName(use.call))) return unit.receiverId(use.call);
  if (use.as === 'object') return LIST_COPIES.has(use.property) ? use.by : undefined;
  if ('call' in use) return LIST_COPIES.has(unit.methodName(use.call)) ? use.call.result : undefined;
  if (use.as === 'return') return unit.passedTo(use.function)?.call.result;
  return use.as === 'same' || use.as === 'element' || use.as === 'spread' ? use.by : undefined;
}
