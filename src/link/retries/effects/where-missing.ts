/** What is made only where it was looked for in vain: the second attempt finds what the first has made. */
import type { Block, CallEvent, ValueId } from '../../../extract/file-facts.ts';
import { callOf, receiverOf } from '../../clocks/words.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import { enclosing } from '../../tree/enclosing.ts';
import type { CallRef } from '../../values/abstract.ts';
import { atomsOf } from '../flow/atoms.ts';
import { calledName } from '../judge/names.ts';
import { reachOfCall } from '../tried/reach.ts';
import { callsBehind } from '../tried/tried-calls.ts';

const making = /^#?_?(create|insert|add|register|make|save|provision)/i;

export function isMadeWhereMissing(program: Program, { unit, call }: CallRef): boolean {
  if (!making.test(calledName(unit, call) ?? '')) return false;
  const around = enclosing(unit, call);
  return around.some(({ region, block }) => region.kind === 'branch' && saysMissing(program, unit, region.test, block === region.then)) || blocksAround(unit, call).some((block) => isPassed(program, unit, block, call.span[0]));
}

function blocksAround(unit: FileUnit, call: CallEvent): readonly Block[] {
  return [unit.facts.functions[call.function]?.body ?? [], ...enclosing(unit, call).map(({ block }) => block)];
}

/** `if (applied.includes(name)) continue;` before it, of a list that the same function has fetched. */
export function isSkippedWhereListed(program: Program, { unit, call }: CallRef): boolean {
  const skips = blocksAround(unit, call).flatMap((block) => block.flatMap((node) => (node.kind === 'branch' && node.span[1] <= call.span[0] && node.then.at(-1)?.kind === 'continue' ? [node.test] : [])));
  return skips.some((test) => {
    const asked = callOf(unit, test);
    return asked !== undefined && /^(includes|has|some)$/.test(calledName(unit, asked) ?? '') && isFetched(program, unit, asked, 0);
  });
}

/** Through what makes a list of an answer: `new Set(rows.map(nameOf))`. */
function isFetched(program: Program, unit: FileUnit, call: CallEvent, depth: number): boolean {
  const from = call.construct ? call.arguments[0]?.value : receiverOf(unit, call);
  return from !== undefined && depth < 4 && callsBehind(unit, from).some((one) => (one.used === 'awaited' ? reachOfCall(program, { unit, call: one }) !== 'local' : isFetched(program, unit, one, depth + 1)));
}

/** `if (found) return found;` before it. */
function isPassed(program: Program, unit: FileUnit, block: Block, at: number): boolean {
  return block.some((node) => node.kind === 'branch' && node.span[1] <= at && node.then.at(-1)?.kind === 'return' && saysMissing(program, unit, node.test, false));
}

function saysMissing(program: Program, unit: FileUnit, test: ValueId, truth: boolean): boolean {
  return atomsOf(unit.facts, test, truth).some((atom) => {
    const asked = missing(unit, atom.value, atom.truth);
    return asked !== undefined && callsBehind(unit, asked).some((call) => call.used !== 'dropped' && reachOfCall(program, { unit, call }) !== 'local');
  });
}

/** The value that is nothing, or a list without elements, where the test comes out so. */
function missing({ facts: { values } }: FileUnit, id: ValueId, truth: boolean): ValueId | undefined {
  const value = values[id];
  if (value?.kind !== 'binary') return truth ? undefined : id;
  const right = values[value.right];
  const nothing = right?.kind === 'undefined' || (right?.kind === 'constant' && (right.value === null || right.value === 0));
  return nothing && /^[!=]==?$/.test(value.operator) && value.operator.startsWith('=') === truth ? value.left : undefined;
}
