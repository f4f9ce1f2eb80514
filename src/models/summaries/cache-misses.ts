/** Finds calls that run only on a miss of an in-process cache, as after `const cached = keys.get(id); if (cached) return cached;`. */
import { Mentions, readingsOf, search } from '../../link/dataflow/index.ts';
import { CACHE_OR_MEMO } from '../../link/heuristics/index.ts';
import { functionBody, GuardSearch, isNegation, methodCalls, nodesIn, returnsOf } from '../../link/ir/index.ts';
import type { FileUnit, FunctionId, ValueId } from '../../link/ir/index.ts';
import { defineLocalQuery } from '../../link/query/index.ts';
import { valueName } from '../../link/values/index.ts';
import type { Step } from './feasible-paths.ts';

/** Whether the call runs only on a cache miss. How often that happens is unknown. */
export function isOnCacheMiss({ unit, call, frame }: Step): boolean {
  return cacheMissGuards(unit).finds(call, frame?.function ?? call.function);
}

const cacheMissGuards = defineLocalQuery(
  (unit: FileUnit): GuardSearch =>
    new GuardSearch(unit, ({ test, wanted }, within) =>
      missing(unit, test, wanted).some((value) => isRemembered(unit, value, within) && isAnswer(unit, value, within)),
    ),
);

/** The values that the test checks for absence when its outcome is `wanted`: `cached` in `if (!cached)`. */
function missing(unit: FileUnit, test: ValueId, wanted: boolean): readonly ValueId[] {
  const next = (part: TestPart): readonly TestPart[] => {
    const value = unit.value(part.id);
    if (isNegation(value)) return [{ id: value.operand, wanted: !part.wanted }];
    return value?.kind === 'choice' && value.test === undefined ? value.options.map((id) => ({ ...part, id })) : [];
  };
  const { visited } = search([{ id: test, wanted }], { next, key: (part) => `${String(part.id)} ${String(part.wanted)}` });
  return visited.filter((part) => !part.wanted && next(part).length === 0).map(({ id }) => id);
}

interface TestPart {
  readonly id: ValueId;
  readonly wanted: boolean;
}

/** Whether the value is read from an in-process cache. A remote cache does not count, because it may miss on any request. */
function isRemembered(unit: FileUnit, id: ValueId, within: FunctionId): boolean {
  const call = unit.callOf(id);
  if (call === undefined) return isFilledBy(unit, id, within);
  const name = unit.callName(call);
  const map = name === 'get' ? unit.receiverId(call) : undefined;
  return map === undefined
    ? CACHE_OR_MEMO.test(name)
    : methodCalls(unit, 'set').some(({ object }) => valueName(unit, object) === valueName(unit, map));
}

/** A field, or a variable outside the function, that the function writes itself. */
function isFilledBy(unit: FileUnit, id: ValueId, within: FunctionId): boolean {
  const value = unit.value(id);
  const written = nodesIn(functionBody(unit, within)).flatMap((node) => (node.kind === 'write' ? [node.target] : []));
  if (value?.kind === 'variable') return written.some((target) => target.kind === 'binding' && target.binding === value.binding);
  return (
    value?.kind === 'member' &&
    unit.value(value.object)?.kind === 'this' &&
    written.some((target) => target.kind === 'member' && target.property === value.property)
  );
}

/** Whether the function returns the value, a member of it, or a result computed from that variable. This excludes "already done" flags. */
function isAnswer(unit: FileUnit, id: ValueId, within: FunctionId): boolean {
  const name = valueName(unit, id);
  const uses = unit.value(id)?.kind === 'variable' ? new Mentions(unit, readingsOf(unit, id), undefined) : undefined;
  return returnsOf(functionBody(unit, within)).some(
    ({ value }) => value !== undefined && (`${valueName(unit, value)}.`.startsWith(`${name}.`) || uses?.in(value) === true),
  );
}
