/** Loops that pause after an answer that is not the wanted one, and take any failure for one more of those: polls. */
import type { CallEvent, ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import { testsOf } from '../flow/path.ts';
import { connects } from '../judge/names.ts';
import { mayLast } from '../judge/purpose.ts';
import { wordsOf } from '../judge/words.ts';
import { callsBehind } from '../tried/tried-calls.ts';
import type { Loop, LoopPaths } from './loop.ts';

export function pausesAnyway(program: Program, { unit }: Loop, { failing, clean }: LoopPaths, tried: readonly CallEvent[]): boolean {
  if ([...failing, ...clean].some(({ waits }) => waits.length === 0) || tried.some((call) => connects(unit, call))) return false;
  return clean.flatMap(testsOf).some(({ value }) => looksIntoAnswer(unit, value)) && !failing.some((path) => wordsOf(program, unit, path).some(mayLast));
}

/** Not `if (response.body)`, nor `if (found)` after the `try` that fills it: these ask whether there was an answer at all. */
function looksIntoAnswer(unit: FileUnit, id: ValueId): boolean {
  const value = unit.facts.values[id];
  if (value?.kind === 'merge' || (value?.kind === 'member' && (value.property === 'body' || value.property === 'data'))) return false;
  return callsBehind(unit, id).some(({ used }) => used === 'awaited');
}
