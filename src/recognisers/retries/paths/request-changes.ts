/** Recognises assignments after a failure that change the next request. The next iteration is then a fallback, and not a repetition. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { BOOKKEEPING_FIELD } from '../../../link/heuristics/index.ts';
import { callsInBlock, sameValue, type Block, type FileUnit, type ValueId, type WriteEvent } from '../../../link/ir/index.ts';
import { writesToProperty } from '../conditions/expressions.ts';
import type { Path } from '../conditions/path.ts';

export function changesNextRequest(unit: FileUnit, { failure }: Path, write: WriteEvent): boolean {
  const { target } = write;
  if (failure === undefined || target.kind !== 'member') return false;
  if (typeof target.property === 'string' && switchesSettingPermanently(unit, target.property, write.value)) return true;
  return failure.by === 'catch' && removesOrReplacesField(unit, write) && isPassedIn(unit, failure.region.block, target.object);
}

/** Matches `this.useBatchApi = false`, if nothing but a constructor assigns that property elsewhere in the file. */
function switchesSettingPermanently(unit: FileUnit, property: string, assigned: ValueId | undefined): boolean {
  const kind = unit.value(assigned)?.kind;
  if (kind !== 'constant' && kind !== 'undefined') return false;
  const otherWrites = writesToProperty(unit, property).filter(({ event }) => event.value !== assigned);
  return otherWrites.every((write) => unit.function(write.function)?.kind === 'constructor');
}

/** Matches `delete query.fields[name]` and `request.flags = supported`, but not bookkeeping such as `job.lastError = error`. */
function removesOrReplacesField(unit: FileUnit, { target, value, operator }: WriteEvent): boolean {
  const assigned = unit.value(value);
  if (operator === 'delete' || assigned?.kind === 'undefined') return true;
  if (target.kind !== 'member' || operator !== '=' || assigned === undefined) return false;
  const isBookkeeping = typeof target.property === 'string' && BOOKKEEPING_FIELD.test(target.property);
  return !isBookkeeping && assigned.kind !== 'caught' && assigned.kind !== 'constant';
}

/** Whether a call in the block receives the object, or an object that contains it: `query` for `query.fields`. */
function isPassedIn(unit: FileUnit, block: Block, object: ValueId): boolean {
  const passed = callsInBlock(block).flatMap((call) => call.arguments);
  return flowsFrom(unit, object, {
    edges: ['member'],
    matches: ({ kind }, id) => kind !== 'this' && passed.some(({ value }) => sameValue(unit, value, id)),
  }).found;
}
