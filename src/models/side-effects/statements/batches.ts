/** `prisma.$transaction([a, b])`: no code runs between its statements, and if one throws, all are rolled back. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { argumentId, contains, type CallEvent } from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';

/** The batch transaction whose list contains the call, also through a variable. */
export function batchAround({ unit, call }: CallRef): CallEvent | undefined {
  const lists = (batch: CallEvent): boolean =>
    contains(batch.span, call.span) ||
    flowsFrom(unit, argumentId(batch, 0), { edges: ['array', 'choice'], matches: (_, id) => id === call.result }).found;
  return unit.index.callsNamed.get('$transaction')?.find((batch) => batch.function === call.function && lists(batch));
}
