/** Flags that keep others out while one works, `{ locked: true }`: a holder that dies leaves them set for good. */
import type { Callee } from '../calls/callee.ts';
import { textOf, wordsWithin } from '../calls/words.ts';
import { comparisonsIn } from '../clocks/comparisons.ts';
import { conditionsIn } from '../clocks/conditions.ts';
import type { Program } from '../program/program.ts';
import type { FileUnit } from '../program/unit.ts';
import type { CallRef } from '../values/abstract.ts';
import type { ColumnLock } from './columns.ts';
import { isAnswerUsed } from './leaves.ts';
import { isFlag, saysAtWork } from './lock-words.ts';
import { isCleared, statementsIn, type Found } from './rows.ts';
import { workOf } from './same-work.ts';
import { plainName, type Named } from './section/statement.ts';

/** Whoever notes when it was set can tell later that it is stale. */
const time = /at$|time|date|since|until|expir/;

/** Set only where it is clear, and cleared in the end: nothing but exclusion is meant by it. */
export function flagLock(program: Program, ref: CallRef, { library }: Extract<Callee, { is: 'operation' }>): ColumnLock | undefined {
  const found = statementsIn(program, ref.unit);
  const one = found.find(({ ref: { call } }) => call === ref.call);
  if (one === undefined || one.statement.condition.some(isTime)) return undefined;
  const { written, condition } = one.statement;
  const set = written.filter((named) => isFlag(named.name) && !isCleared(program, named, one.statement)).map(({ name }) => plainName(name));
  const column = set.find((flag) => condition.some(({ name }) => plainName(name) === flag) && isGivenBack(program, found, one, flag));
  return column === undefined || written.some((named) => isTime(named) && mayGrowOld(program, column, plainName(named.name))) ? undefined : { column, library: library.id, flag: true };
}

/** By the same function. By another only where the name speaks of work, and who sets it looks whether it could: an account or a period is locked, too. */
function isGivenBack(program: Program, found: readonly Found[], taken: Found, column: string): boolean {
  const clearing = found.filter(({ statement }) => statement.written.some((named) => plainName(named.name) === column && isCleared(program, named, statement)));
  // A clean-up of what is old ends it, too.
  if (clearing.some(({ statement }) => statement.condition.some(isTime))) return false;
  const workAt = ({ ref }: Found) => workOf(ref.unit, ref.call.function);
  return clearing.some((one) => workAt(one) === workAt(taken) || (saysAtWork(column) && isAnswerUsed(program, taken.ref)));
}

const isTime = ({ name }: Named) => time.test(plainName(name));

/** The time that is noted with it is called after its length, or some file that names the flag compares it; or not all files are in sight. */
function mayGrowOld(program: Program, flag: string, noted: string): boolean {
  if (/since|until|expir/.test(noted)) return true;
  return program.files?.some((path) => {
    const unit = program.unit(path);
    return unit !== undefined && names(unit, flag) && compares(program, unit, noted);
  }) ?? true;
}

function names({ facts }: FileUnit, column: string): boolean {
  const isIt = (word: string) => word.length >= column.length && /ing|lock|busy|progress/i.test(word) && plainName(word).includes(column);
  return facts.values.some((value) => (value.kind === 'object' ? value.members.some((member) => member.kind === 'property' && isIt(member.key)) : isIt(value.kind === 'member' ? String(value.property) : (textOf(value) ?? ''))));
}

function compares(program: Program, unit: FileUnit, column: string): boolean {
  const words = comparisonsIn(unit).flatMap(({ equality, left, right }) => (equality ? [] : [left, right].flatMap((side) => wordsWithin(unit, side))));
  return [...words, ...conditionsIn(program, unit).map(({ key }) => key)].some((name) => plainName(name) === column) || unit.index.texts.some((text) => /[<>]|interval/i.test(text) && plainName(text).includes(column));
}
