/** Whether a value depends on given source values: the backward flows that several recognisers share. */
import type { Value, ValueId } from '../../extract/file-facts.ts';
import { callsWithin } from '../ir/calls.ts';
import { CONTENTS, EXPRESSION, OBJECT, operands, OPERATOR, type Edges } from '../ir/operands.ts';
import type { FileUnit } from '../ir/unit.ts';
import { flowsFrom } from './backward.ts';

const CARRIES: Edges = ['awaited', 'merge', 'variable', 'choice', 'default', 'member', 'element', 'rest', 'array', 'argument'];
const COMPUTES: Edges = ['awaited', 'merge', 'choice', 'test', 'member', 'array', ...OPERATOR, ...OBJECT];
const DEPENDS: Edges = [...EXPRESSION, ...CONTENTS, 'element', 'rest'];

/** Whether a value is a source or a part of one, possibly passed through a call: `attempt(acquire()).token`. */
export function comesFrom(unit: FileUnit, id: ValueId | undefined, sources: ReadonlySet<ValueId>): boolean {
  return flowsFrom(unit, id, { edges: CARRIES, matches: (_, at) => sources.has(at) }).found;
}

/** Whether a value is a source, or is built from one by operators and literals. Calls are not followed. */
export function mentions(unit: FileUnit, id: ValueId, sources: ReadonlySet<ValueId>): boolean {
  return flowsFrom(unit, id, { edges: COMPUTES, matches: (_, at) => sources.has(at) }).found;
}

/**
 * Whether values depend on the sources in any manner: through calls, later writes to members, and callbacks too.
 * One instance shares its work among the values that it is asked about.
 */
export class Mentions {
  readonly #unit: FileUnit;
  readonly #sources: ReadonlySet<ValueId>;
  readonly #member: string | undefined;
  readonly #known = new Map<ValueId, boolean>();

  /** With `member`, reading any other member of a source does not count. */
  constructor(unit: FileUnit, sources: readonly ValueId[], member?: string) {
    this.#unit = unit;
    this.#sources = new Set(sources);
    this.#member = member;
  }

  in(id: ValueId): boolean {
    const { found, visited } = flowsFrom(this.#unit, id, {
      edges: DEPENDS,
      matches: (_, at) => this.#sources.has(at) || this.#known.get(at) === true,
      barrier: (value, at) => this.#known.has(at) || this.#isOtherMember(value),
      follow: (value, at) => this.#withSideEffects(value, at),
    });
    for (const at of found ? [id] : visited) this.#known.set(at, found);
    return found;
  }

  #isOtherMember(value: Value): boolean {
    if (this.#member === undefined || value.kind !== 'member') return false;
    return typeof value.property === 'string' && value.property !== this.#member && this.#sources.has(value.object);
  }

  #withSideEffects(value: Value, id: ValueId): readonly ValueId[] | undefined {
    const unit = this.#unit;
    if (value.kind === 'function') {
      return callsWithin(unit, value.function).flatMap((call) => [call.callee, ...call.arguments.map((one) => one.value)]);
    }
    const writes = value.kind === 'rest' || value.kind === 'element' ? undefined : unit.index.memberWrites.get(id);
    return writes && [...writes.flatMap(({ event }) => event.value ?? []), ...operands(unit.facts, value, DEPENDS)];
  }
}

/** All reads of the same variable: one that is written more than once has a value for each place that reads it. */
export function readingsOf({ facts: { values } }: FileUnit, read: ValueId): readonly ValueId[] {
  const value = values[read];
  if (value?.kind !== 'variable' && value?.kind !== 'merge') return [read];
  return values.flatMap((one, id) => ('binding' in one && one.binding === value.binding ? [id] : []));
}
