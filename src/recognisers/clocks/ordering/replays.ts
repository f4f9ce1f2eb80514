/** Whether code rebuilds a state from a list of events, so that a later event overwrites what an earlier one set. */
import { flowsFrom } from '../../../link/dataflow/index.ts';
import { CHANGED_KEY, DISCRIMINATOR_FIELD } from '../../../link/heuristics/index.ts';
import {
  argumentId,
  argumentIds,
  callsNamed,
  contains,
  enclosuresOf,
  equalitiesOf,
  literalMembers,
  literalProperties,
  nodesIn,
  usesOfValue,
} from '../../../link/ir/index.ts';
import type { Block, FileUnit, Node, Span, ValueId } from '../../../link/ir/index.ts';
import type { Program, Ref } from '../../../link/values/index.ts';
import { valueKind } from '../code/values.ts';

/** The code that runs for each event: a loop body, or the callback of `forEach` or `reduce`. */
interface Iteration {
  readonly unit: FileUnit;
  readonly body: Block;
  readonly span: Span;
  readonly event: ValueId;
  readonly accumulator?: ValueId | undefined;
}

/** Sums, counts, groups and formatted lines do not match, because no event overwrites another. */
export function rebuildsState(program: Program, list: Ref): boolean {
  return [...loopsOver(list), ...callbacksOver(program, list)].some((iteration) => {
    const nodes = nodesIn(iteration.body);
    if (nodes.some((node) => patchesState(iteration, node))) return true;
    const targets = nodes.filter((node) => dependsOnEventType(iteration, node)).flatMap((node) => overwrittenTargets(iteration, node));
    const hasCompetingWrites = new Set(targets).size < targets.length;
    return hasCompetingWrites;
  });
}

function loopsOver({ unit, id }: Ref): readonly Iteration[] {
  const events = usesOfValue(unit, id).flatMap((use) => (use.as === 'element' && valueKind(unit, use.by) === 'element' ? [use.by] : []));
  return events.flatMap((event) =>
    unit.facts.functions
      .flatMap(({ body }) => nodesIn(body))
      .flatMap((node) => (node.kind === 'loop' && node.over === id ? [{ unit, body: node.body, span: node.span, event }] : [])),
  );
}

function callbacksOver(program: Program, { unit, id }: Ref): readonly Iteration[] {
  const calls = callsNamed(unit, ['forEach', 'reduce']).filter((call) => unit.receiverId(call) === id);
  return calls.flatMap((call) => {
    const callback = program.evaluate({ unit, id: argumentId(call, 0) });
    if (callback.is !== 'function') return [];
    const fn = callback.unit.function(callback.function);
    const [first, second] = fn?.parameters.map(({ value }) => value) ?? [];
    const [accumulator, event] = unit.callName(call) === 'reduce' ? [first, second] : [undefined, first];
    return fn === undefined || event === undefined ? [] : [{ unit: callback.unit, body: fn.body, span: fn.span, event, accumulator }];
  });
}

/** Matches `state[event.key] = event.value`, the same with `set`, `Object.assign(state, event.data)` and `{ ...state, ...event.data }`. */
function patchesState(iteration: Iteration, node: Node): boolean {
  const { unit } = iteration;
  const merges = ([state, patch]: readonly (ValueId | undefined)[]): boolean => isState(iteration, state) && isEventField(iteration, patch);
  const setsKey = (state: ValueId | undefined, key: ValueId | undefined, value: ValueId | undefined): boolean =>
    CHANGED_KEY.test(unit.identifier(key) ?? '') && isEventField(iteration, key) && merges([state, value]);
  if (node.kind === 'return') return iteration.accumulator !== undefined && merges(spreadsOf(unit, node.value));
  if (node.kind === 'call') {
    if (unit.callName(node) === 'assign') return merges(argumentIds(node));
    return unit.callName(node) === 'set' && setsKey(unit.receiverId(node), argumentId(node, 0), argumentId(node, 1));
  }
  if (node.kind !== 'write' || node.operator !== '=') return false;
  const { target, value } = node;
  if (target.kind === 'member') return typeof target.property !== 'string' && setsKey(target.object, target.property, value);
  return isOuterVariable(iteration, target.binding) && spreadsOf(unit, value).some((patch) => isEventField(iteration, patch));
}

/** Matches code under `switch (event.type)` or `if (event.type === 'paid')`. */
function dependsOnEventType(iteration: Iteration, node: Node): boolean {
  const { unit, body } = iteration;
  const isType = (id: ValueId): boolean => DISCRIMINATOR_FIELD.test(unit.identifier(id) ?? '') && isEventField(iteration, id);
  return enclosuresOf(body, node).some(({ region }) => {
    if (region.kind === 'switch') return isType(region.subject);
    return (
      region.kind === 'branch' &&
      [true, false].some((truth) => equalitiesOf(unit.facts, region.test, truth).some(({ subject }) => isType(subject)))
    );
  });
}

/** Identifies what is replaced by `status = 'paid'`, `state.status = event.status` or `return { ...state, status: 'paid' }`. */
function overwrittenTargets(iteration: Iteration, node: Node): readonly string[] {
  const { unit, accumulator } = iteration;
  const ignoresOldValue = (id: ValueId | undefined): boolean => valueKind(unit, id) === 'constant' || isEventField(iteration, id);
  if (node.kind === 'return' && accumulator !== undefined) {
    return literalProperties(unit, node.value).flatMap(({ key, value }) => (ignoresOldValue(value) ? [key] : []));
  }
  if (node.kind !== 'write' || node.operator !== '=' || !ignoresOldValue(node.value)) return [];
  const { target } = node;
  if (target.kind === 'binding') return isOuterVariable(iteration, target.binding) ? [String(target.binding)] : [];
  return isState(iteration, target.object) ? [[unit.identifier(target.object), target.property].join('.')] : [];
}

function spreadsOf(unit: FileUnit, object: ValueId | undefined): readonly ValueId[] {
  return literalMembers(unit, object).flatMap((member) => (member.kind === 'spread' ? [member.value] : []));
}

function isEventField({ unit, event }: Iteration, id: ValueId | undefined): boolean {
  return id !== event && flowsFrom(unit, id, { edges: ['member'], matches: (_value, source) => source === event }).found;
}

/** Whether the object outlives one iteration. */
function isState(iteration: Iteration, id: ValueId | undefined): boolean {
  const value = iteration.unit.value(id);
  if (value === undefined) return false;
  if (value.kind === 'member') return typeof value.property === 'string' && isState(iteration, value.object);
  if (value.kind === 'variable') return isOuterVariable(iteration, value.binding);
  return (id !== undefined && id === iteration.accumulator) || value.kind === 'this' || !contains(iteration.span, value.span);
}

function isOuterVariable({ unit, span }: Iteration, binding: number): boolean {
  return unit.binding(binding)?.writes.some((write) => !contains(span, write.span)) === true;
}
