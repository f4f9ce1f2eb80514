/** Recognises failovers whose requests look alike: each attempt takes the next credential, or picks a target that was not yet tried. */
import { callsBehind, flowsFrom, sourcesOf } from '../../../link/dataflow/index.ts';
import { CREDENTIAL_NAME, CREDENTIAL_OPTION } from '../../../link/heuristics/index.ts';
import {
  ALIAS,
  argumentId,
  argumentIds,
  atomsOf,
  callsNamed,
  conditionsKnownAt,
  contains,
  EXPRESSION,
  nodesIn,
  OBJECT,
  operands,
  returnedIds,
  rootOf,
  sameValue,
  variableReadBy,
} from '../../../link/ir/index.ts';
import type { Atom, BindingId, CallEvent, Edges, FileUnit, LoopRegion, Value, ValueId } from '../../../link/ir/index.ts';
import { namesInChain, projectCallees, type FunctionValue, type Program } from '../../../link/values/index.ts';
import { testsOf, type Path } from '../conditions/path.ts';
import { variableWritten } from './loop-facts.ts';
import type { Loop } from './loop.ts';

const PARTS: Edges = [...EXPRESSION, ...OBJECT, 'array'];
const LOOKUPS: readonly string[] = ['has', 'includes'];

/** The credentials in a value that are read from the list which the loop runs through once: `keys[i]` under `i < keys.length`, or `key` of `keys`. */
export function entriesTriedInTurn(unit: FileUnit, region: LoopRegion, id: ValueId): readonly ValueId[] {
  const conditions = region.test === undefined ? [] : atomsOf(unit.facts, region.test, true);
  const isReadInTurn = (list: ValueId, index: ValueId): boolean =>
    conditions.some(({ value }) => {
      const test = unit.value(value);
      const counter = test?.kind === 'binary' ? variableReadBy(unit, test.left) : undefined;
      const countsList = listsCountedBy(unit, value, '<').some((counted) => sameValue(unit, counted, list));
      return counter !== undefined && countsList && onlyRises(unit, region, counter) && followsCounter(unit, region, index, counter);
    });
  const isEntry = (value: Value): boolean =>
    value.kind === 'element'
      ? value.of === region.over
      : value.kind === 'member' && typeof value.property !== 'string' && isReadInTurn(value.object, value.property);
  const follow = (value: Value): readonly ValueId[] | undefined => membersOf(value, (key) => CREDENTIAL_NAME.test(key));
  return sourcesOf(unit, id, { edges: PARTS, follow, matches: isEntry }).ids;
}

/** The values in an object literal, without the named properties that `keeps` rejects. */
function membersOf(value: Value, keeps: (key: string) => boolean): readonly ValueId[] | undefined {
  if (value.kind !== 'object') return undefined;
  return value.members.flatMap((one) => (one.kind === 'accessor' || (one.kind === 'property' && !keeps(one.key)) ? [] : [one.value]));
}

/** Not with `i--`, `i = 0` or `i = (i + 1) % keys.length` in the loop. */
function onlyRises(unit: FileUnit, { head, body, update }: LoopRegion, counter: BindingId): boolean {
  return nodesIn([...head, ...body, ...update]).every((node) => {
    if (node.kind !== 'write' || variableWritten(node) !== counter || node.operator === '++') return true;
    const sum = unit.value(node.value);
    if (sum?.kind !== 'binary' || sum.operator !== '+' || variableReadBy(unit, sum.left) !== counter) return false;
    const step = unit.value(sum.right);
    return step?.kind === 'constant' && Number(step.value) > 0;
  });
}

/** `i`, or `(first + i) % keys.length`, which also meets each entry once. */
function followsCounter(unit: FileUnit, region: LoopRegion, index: ValueId, counter: BindingId): boolean {
  const value = unit.value(index);
  if (value?.kind !== 'binary') return variableReadBy(unit, index) === counter;
  const follows = (id: ValueId): boolean => followsCounter(unit, region, id, counter);
  const isFixed = (id: ValueId): boolean => !callsBehind(unit, id, { edges: EXPRESSION }).some(({ span }) => contains(region.span, span));
  if (value.operator === '%') return listsCountedBy(unit, index, '%').length > 0 && follows(value.left);
  return value.operator === '+' && ((follows(value.left) && isFixed(value.right)) || (follows(value.right) && isFixed(value.left)));
}

/** `urls`, if the right operand of the expression is `urls.length`, or a call such as `Math.max(1, urls.length)`. */
export function listsCountedBy(unit: FileUnit, id: ValueId | undefined, operator: '<' | '%'): readonly ValueId[] {
  const expression = unit.value(id);
  if (expression?.kind !== 'binary' || expression.operator !== operator) return [];
  const { values } = sourcesOf(unit, expression.right, {
    edges: ['callee', 'argument'],
    // Only the direct operands of the call are examined.
    barrier: (_value, operand) => operand !== expression.right,
  });
  return values.flatMap((value) => (value.kind === 'member' && value.property === 'length' ? [value.object] : []));
}

/** `tried.add(host.id)`, where `host` is the result of the picker. */
interface Note {
  readonly call: CallEvent;
  readonly tried: ValueId;
  readonly picker: CallEvent;
}

/**
 * Matches `const host = await pick(tried); try { return await ask(host); } catch { tried.add(host.id); }`.
 * Gives 'address' if the target decides where the request goes, and 'key' if the same service may receive it again.
 */
export function untriedTarget(
  program: Program,
  loop: Loop,
  failurePaths: readonly Path[],
  attempts: readonly CallEvent[],
): 'address' | 'key' | undefined {
  const { unit } = loop;
  const inputs = attempts.flatMap((call) => [call.callee, ...argumentIds(call)]);
  const notes = callsInLoop(loop, ['add', 'push']).flatMap((call): readonly Note[] => {
    const tried = unit.receiverId(call);
    if (tried === undefined || !lastsThroughLoop(loop, tried)) return [];
    return callsBehind(unit, argumentIds(call), { edges: [...ALIAS, 'member'] })
      .filter(({ span, result }) => contains(loop.region.span, span) && isPartOf(unit, inputs, result))
      .map((picker) => ({ call, tried, picker }));
  });
  const movesOn = (path: Path): boolean => notes.some((note) => runsOn(loop, path, note.call) && avoidsTried(program, loop, path, note));
  if (!failurePaths.every(movesOn)) return undefined;
  return notes.some(({ picker }) => picksAddress(unit, picker, attempts)) ? 'address' : 'key';
}

/** The target is in the receiver or the first argument of an attempt, and not as a credential. */
function picksAddress(unit: FileUnit, picker: CallEvent, attempts: readonly CallEvent[]): boolean {
  if (namesInChain(unit, picker.callee).some((name) => CREDENTIAL_NAME.test(name))) return false;
  const addresses = attempts.flatMap((call) => [call.callee, ...argumentIds(call).slice(0, 1)]);
  return flowsFrom(unit, addresses, {
    edges: PARTS,
    barrier: (value) => value.kind === 'member' && CREDENTIAL_NAME.test(String(value.property)),
    follow: (value) => membersOf(value, (key) => !CREDENTIAL_OPTION.test(key) && !CREDENTIAL_NAME.test(key)),
    matches: (_value, id) => id === picker.result,
  }).found;
}

function callsInLoop({ unit, region }: Loop, names: readonly string[]): readonly CallEvent[] {
  return callsNamed(unit, names).filter(({ span }) => contains(region.span, span));
}

function isPartOf(unit: FileUnit, wholes: readonly ValueId[], part: ValueId): boolean {
  const isCount = (value: Value): boolean => value.kind === 'member' && (value.property === 'length' || value.property === 'size');
  return flowsFrom(unit, wholes, { edges: PARTS, barrier: isCount, matches: (_value, id) => sameValue(unit, id, part) }).found;
}

/** A collection that the loop creates or empties lets a target come round again. */
function lastsThroughLoop(loop: Loop, collection: ValueId): boolean {
  const { unit, region } = loop;
  const value = unit.value(collection);
  if (value === undefined || (value.kind !== 'member' && contains(region.span, value.span))) return false;
  if (unit.writesTo(collection).some(({ event }) => contains(region.span, event.span))) return false;
  return !callsInLoop(loop, ['clear', 'delete', 'shift', 'pop', 'splice']).some((call) =>
    sameValue(unit, unit.receiverId(call), collection),
  );
}

/** Whether the path meets each condition under which the loop makes the call. */
function runsOn({ unit, region }: Loop, path: Path, call: CallEvent): boolean {
  const isInBody = ({ value }: Atom): boolean => contains([region.headSpan[1], region.span[1]], unit.value(value)?.span ?? region.span);
  const tests = testsOf(path);
  return conditionsKnownAt(unit, call)
    .filter(isInBody)
    .every(({ value, truth }) => tests.some((test) => test.value === value && test.truth === truth));
}

/** The path requires that the target is not in the collection, or the picker consults it and has nothing to fall back on. */
function avoidsTried(program: Program, loop: Loop, path: Path, { call, tried, picker }: Note): boolean {
  const { unit } = loop;
  const field = fieldPassedTo(unit, call);
  const lookups = callsInLoop(loop, LOOKUPS).filter(
    (lookup) => sameValue(unit, unit.receiverId(lookup), tried) && fieldPassedTo(unit, lookup) === field,
  );
  if (lookups.some(({ result }) => testsOf(path).some(({ value, truth }) => value === result && !truth))) return true;
  const targets = argumentIds(call).map((id) => rootOf(unit.facts, id));
  if (hasFallback(unit, targets)) return false;
  if (lookups.some(({ span }) => contains(picker.span, span))) return true;
  return (
    isPartOf(unit, argumentIds(picker), tried) &&
    projectCallees(program, { unit, call: picker }).every((helper) => picksByField(helper, field))
  );
}

/** A helper lets a target come round again if it has a fallback, or looks up other fields than the one that is noted. */
function picksByField({ unit, function: id }: FunctionValue, field: string | undefined): boolean {
  const fn = unit.function(id);
  if (fn === undefined) return true;
  const lookups = callsNamed(unit, LOOKUPS).filter(
    (call) => contains(fn.span, call.span) && unit.value(rootOf(unit.facts, unit.receiverId(call), ['default']))?.kind === 'parameter',
  );
  const testsField = lookups.length === 0 || lookups.some((call) => fieldPassedTo(unit, call) === field);
  return testsField && !hasFallback(unit, returnedIds(fn.body));
}

/** `id` for `tried.has(host.id)`, and undefined for `tried.has(host)`. */
function fieldPassedTo(unit: FileUnit, call: CallEvent): string | undefined {
  const value = unit.value(argumentId(call, 0));
  return value?.kind === 'member' && typeof value.property === 'string' && !/^\d+$/.test(value.property) ? value.property : undefined;
}

/** `find(…) ?? other`, or `hosts[0]` beside the result of a search. `?? null` is no target. */
function hasFallback(unit: FileUnit, targets: readonly ValueId[]): boolean {
  const isNothing = (value: Value | undefined): boolean =>
    value?.kind === 'undefined' || (value?.kind === 'constant' && value.value === null);
  const isSearched = (id: ValueId): boolean =>
    ['result', 'element'].includes(unit.value(rootOf(unit.facts, id, ['member', 'awaited']))?.kind ?? '');
  const { values } = sourcesOf(unit, targets, { edges: ALIAS });
  const { ids: origins } = sourcesOf(unit, targets, {
    edges: ALIAS,
    matches: (value) => !isNothing(value) && operands(unit.facts, value, ALIAS).length === 0,
  });
  const hasDefault = values.some(
    (value) => value.kind === 'choice' && ['??', '||'].includes(value.operator) && !isNothing(unit.value(value.options[1])),
  );
  return hasDefault || (origins.length > 1 && !origins.every(isSearched));
}
