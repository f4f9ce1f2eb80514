/** `while (!row && failures < 10)`: a success ends it by what it brings, and nothing but failures is counted. */
import type { Span, ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import { atomsOf } from '../flow/atoms.ts';
import { handlersOf } from '../flow/path.ts';
import { countsInHead, variablesIn } from '../judge/attempts.ts';
import { endByName } from '../turns/lifecycle.ts';
import { contains } from '../turns/turn.ts';
import type { Loop, LoopPaths } from './loop.ts';

export function triesUntilAnswered(program: Program, loop: Loop, { failing, clean }: LoopPaths): boolean {
  const { unit, region, turn } = loop;
  if (region.test === undefined || clean.some(({ waits, opaque }) => waits.length + opaque.length > 0)) return false;
  const atoms = atomsOf(unit.facts, region.test, true);
  const handlers = handlersOf(failing);
  return atoms.some(({ value, truth }) => !truth && isAnswer(loop, value))
    && atoms.some(({ value }) => countsFailures(loop, value, handlers))
    && countsInHead(program, turn, loop, region);
}

/** A variable that a turn fills, or a field; not one that tells the process to stop. */
function isAnswer({ unit: { facts }, region }: Loop, id: ValueId): boolean {
  const value = facts.values[id];
  if (value?.kind === 'member') return facts.values[value.object]?.kind === 'this' && typeof value.property === 'string' && endByName(value.property, false) === undefined;
  const binding = value?.kind === 'merge' || value?.kind === 'variable' ? facts.bindings[value.binding] : undefined;
  return binding !== undefined && endByName(binding.name, false) === undefined && binding.writes.some(({ span }) => contains(region.span, span));
}

function countsFailures({ unit, region }: Loop, id: ValueId, handlers: readonly Span[]): boolean {
  if (unit.facts.values[id]?.kind !== 'binary') return false;
  const writes = variablesIn(unit, id, 0).flatMap((binding) => unit.facts.bindings[binding]?.writes ?? []).filter(({ span }) => contains(region.span, span));
  return writes.length > 0 && writes.every(({ span }) => handlers.some((handler) => contains(handler, span)));
}
