/** `prisma.$transaction([a, b])`: no code runs between its statements, and if one throws, all are rolled back. */
import { contains, type CallEvent } from '../../../link/ir/index.ts';
import type { CallRef } from '../../../link/values/index.ts';

/** The batch transaction whose list contains the call. */
export function batchAround({ unit, call }: CallRef): CallEvent | undefined {
  return unit.index.callsNamed.get('$transaction')?.find((batch) => batch.function === call.function && contains(batch.span, call.span));
}
