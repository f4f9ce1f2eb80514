/** 'For ever' is a claim: tests on the way round that are not understood, and that may well end it, leave it open. */
import type { ValueId } from '../../../extract/file-facts.ts';
import type { Program } from '../../program/program.ts';
import type { FileUnit } from '../../program/unit.ts';
import type { Ref } from '../../values/abstract.ts';
import { testsOf, type Path } from '../flow/path.ts';
import { boundOf, type Bound } from '../turns/bound.ts';
import { endlessNumber } from '../turns/endless.ts';
import type { Turn } from '../turns/turn.ts';
import { isAboutError } from './about-error.ts';
import { wordsIn } from './words.ts';

type Place = Pick<Ref, 'unit' | 'frame'>;

const counting = /^(length|size)$|attempts|(re)?tries|failures|(attempt|retry|failure|error)_?count/i;

/** `failures.length < most`, where they are counted somewhere else. */
export function countedElsewhere(program: Program, turn: Turn, at: Place, path: Path, failing: readonly Path[]): Bound | undefined {
  const counts = path.tests.some((test) => isCount(program, turn, { ...at, id: test >> 1 }, test % 2 === 1) && !failing.some(({ tests }) => tests.includes(test ^ 1)));
  return counts ? { by: 'unknown', reason: 'it is compared with a limit, and counted out of sight' } : undefined;
}

function isCount(program: Program, turn: Turn, ref: Ref, truth: boolean): boolean {
  const { unit, id } = ref;
  const value = unit.facts.values[id];
  if (value?.kind !== 'binary' || !/^[<>]=?$/.test(value.operator) || value.operator.startsWith('<') !== truth || isAboutError(unit, id, 0)) return false;
  if (boundOf(program, ref, !truth, turn) !== undefined || endlessNumber(program.evaluate({ ...ref, id: value.right }))) return false;
  return wordsIn(program, unit, value.left, 0).some((word) => counting.test(word));
}

/** `if (await hasBeenFreed()) continue`, in front of the limit that the other ways meet: it takes news to go round so, and a failure that lasts brings none. */
export function skippedOnNews(unit: FileUnit, path: Path): Bound | undefined {
  const isNews = (id: ValueId): boolean => unit.facts.values[id]?.kind === 'awaited' && !isAboutError(unit, id, 0) && !(path.failure?.by === 'test' && path.failure.value === id);
  const last = testsOf(path).at(-1);
  return last?.truth === true && isNews(last.value) ? { by: 'unknown', reason: 'the limit is passed by only where another answer says so' } : undefined;
}
