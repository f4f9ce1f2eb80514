import type { DeadlineFacts, OptionPositions } from '../../catalog/schema.ts';
import { creationOptions, optionAt } from '../library/option-path.ts';
import type { Program } from '../program/program.ts';
import type { OptionEdit, Remedy } from '../program-facts.ts';
import { asWritten } from '../tree/held.ts';
import type { CallRef } from '../values/abstract.ts';
import { isStreamed } from './streamed.ts';

/** How a deadline is written at this call, with the edit where it is safe to offer. */
export function remedyFor(program: Program, facts: DeadlineFacts, ref: CallRef, positions: OptionPositions | undefined): Remedy {
  if (facts.streamed !== undefined && isStreamed(ref.unit, ref.call)) return { fix: facts.streamed };
  const edit = facts.suggest === undefined ? undefined : editFor(facts.suggest, ref, positions);
  return { fix: isSetBeside(program, facts, ref) ? (facts.fixBeside?.fix ?? facts.fix) : facts.fix, ...(edit === undefined ? {} : { edit }) };
}

/** What it would tell to write beside the deadline is there. */
function isSetBeside(program: Program, { fixBeside }: DeadlineFacts, ref: CallRef): boolean {
  const given = fixBeside === undefined ? undefined : optionAt(program, creationOptions(program, ref), fixBeside.path);
  return given?.is === 'constant' && given.value === fixBeside?.equals;
}

function editFor(suggest: NonNullable<DeadlineFacts['suggest']>, { unit, call }: CallRef, positions: OptionPositions | undefined): OptionEdit | undefined {
  if (!call.anchors.parenthesised || call.arguments.some(({ spread }) => spread)) return undefined;
  const position = suggest.argument ?? (positions === 'any' || positions === undefined ? lastPosition({ unit, call }) : positions.at(-1));
  const target = position === undefined ? undefined : targetAt({ unit, call }, position);
  return target && { kind: 'set-option', path: suggest.option, value: suggest.value, target };
}

/** The last argument where it is an object, else after it. */
function lastPosition({ unit, call }: CallRef): number {
  const last = call.arguments.length - 1;
  return unit.facts.values[call.arguments[last]?.value ?? -1]?.kind === 'object' ? last : last + 1;
}

function targetAt({ unit, call }: CallRef, position: number): OptionEdit['target'] | undefined {
  const given = call.arguments[position];
  if (given === undefined) {
    if (call.arguments.length !== position) return undefined;
    return { kind: 'argument', offset: call.anchors.afterLast, index: position, count: call.arguments.length };
  }
  const value = unit.facts.values[given.value];
  if (value?.kind !== 'object' || !liesWithin(value.span, call.span)) return undefined;
  const { open, afterLast, trailingComma, multiline } = value.anchors;
  return { kind: 'object', open, afterLast, empty: asWritten(value).length === 0, trailingComma, multiline };
}

function liesWithin(inner: readonly [number, number], outer: readonly [number, number]): boolean {
  return inner[0] >= outer[0] && inner[1] <= outer[1];
}
