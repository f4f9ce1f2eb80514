/**
 * Where does a Lamport or vector clock merge the time of another node? It needs a clock's name, a merge and an increment.
 * The algorithm as a whole is not verified.
 *
 *     clock = Math.max(clock, message.clock) + 1;
 *     this.clock[node] = Math.max(this.clock[node] ?? 0, other[node]);   // with `this.clock[this.id]++` elsewhere
 */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { CAUSAL_CLOCK_NAME } from '../../link/heuristics/index.ts';
import { argumentId, argumentIds, enclosingClassName, EXPRESSION, isLiteral, locate, methodCalls } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, Span, ValueId } from '../../link/ir/index.ts';
import type { Safeguard } from '../../link/program-facts.ts';
import { variableNamesOf } from '../../link/values/index.ts';
import { writesIn } from './counters.ts';

/** `name = value`, `name[key] = value` or `name.set(key, value)`. */
interface Update {
  readonly name: string;
  readonly value: ValueId;
  readonly span: Span;
}

export function logicalClocksOf(unit: FileUnit): readonly Safeguard[] {
  const maxima = methodCalls(unit, 'max').filter(({ object }) => unit.identifier(object) === 'Math');
  if (maxima.length === 0) return [];
  const updates = updatesIn(unit);
  return maxima.flatMap(({ call }) => {
    const merge = updates.find(({ value }) => (incremented(unit, value) ?? value) === call.result);
    if (merge === undefined || !CAUSAL_CLOCK_NAME.test(`${merge.name} ${enclosingClassName(unit, call.function)}`)) return [];
    const ticks = updates.some(({ name, value }) => name === merge.name && incremented(unit, value) !== undefined);
    return ticks && mergesReceivedTime(unit, call, merge.name)
      ? [{ kind: 'logical-clock', location: locate(unit, merge.span), what: merge.name }]
      : [];
  });
}

function updatesIn(unit: FileUnit): readonly Update[] {
  const assignments = writesIn(unit).map(({ event: { target, value, span } }) => {
    if (target.kind === 'binding') return { name: unit.binding(target.binding)?.name, value, span };
    return { name: typeof target.property === 'string' ? target.property : nameOf(unit, target.object), value, span };
  });
  const entries = methodCalls(unit, 'set').map(({ call, object }) => ({
    name: nameOf(unit, object),
    value: argumentId(call, 1),
    span: call.span,
  }));
  return [...assignments, ...entries].flatMap(({ name, value, span }) =>
    name === undefined || value === undefined ? [] : [{ name, value, span }],
  );
}

function nameOf(unit: FileUnit, id: ValueId): string | undefined {
  return unit.identifier(id) ?? variableNamesOf(unit, id)[0];
}

/** `x` of `x + 1`. */
function incremented(unit: FileUnit, id: ValueId): ValueId | undefined {
  const value = unit.value(id);
  return value?.kind === 'binary' && value.operator === '+' && isLiteral(unit, value.right, 1) ? value.left : undefined;
}

/** One argument reads the clock, and another comes from a parameter or a reply. */
function mergesReceivedTime(unit: FileUnit, max: CallEvent, name: string): boolean {
  const edges = [...EXPRESSION, 'element' as const].filter((edge) => edge !== 'key');
  const isOwn = (id: ValueId): boolean => flowsFrom(unit, id, { edges, matches: (_, source) => nameOf(unit, source) === name }).found;
  const isReceived = (id: ValueId): boolean =>
    flowsFrom(unit, id, { edges, matches: ({ kind }) => kind === 'parameter' || kind === 'awaited' }).found;
  const args = argumentIds(max);
  return args.some((own) => isOwn(own) && args.some((other) => other !== own && isReceived(other)));
}
