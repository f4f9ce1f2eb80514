/** Exempts a write whose time is only one alternative: `SET level = $2, at = $3 WHERE at < $3 OR level <> $2`. */
import { operationsIn } from '../../../link/callgraph/index.ts';
import { contains, type FileUnit } from '../../../link/ir/index.ts';
import type { ClockDecision } from '../../../link/program-facts.ts';
import type { Program } from '../../../link/values/index.ts';
import { lastOfChain } from '../../../models/calls/index.ts';
import { accessOf, columnTestsOf, disjunctionsOf, normaliseColumnName, type Access } from '../../../models/side-effects/index.ts';

export function isTimeBypassed(program: Program, unit: FileUnit, { decides, location, subject }: ClockDecision): boolean {
  if (decides !== 'last-write-wins') return false;
  return operationsIn(program, unit, 'remote-call')
    .filter(({ call }) => contains(lastOfChain(unit, call).span, [location.start.offset, location.end.offset]))
    .some(({ call, callee }) => admitsEveryChange(program, accessOf(program, { unit, call }, callee), normaliseColumnName(subject)));
}

/** A difference in any written column is enough, so the time never chooses between two values. */
function admitsEveryChange(program: Program, access: Access, time: string): boolean {
  const tests = columnTestsOf(program, access);
  const data = access.statement.written.map(({ name }) => normaliseColumnName(name)).filter((column) => column !== time);
  const admits = (column: string, alternative: readonly string[]): boolean => {
    const own = tests.filter((test) => alternative.includes(test.column));
    return own.length > 0 && own.every((test) => test.column === column && test.relation === 'different' && test.stores === 'operand');
  };
  return disjunctionsOf(program, access)
    .filter((alternatives) => data.length > 0 && alternatives.some((names) => names.includes(time)))
    .some((alternatives) => data.every((column) => alternatives.some((names) => admits(column, names))));
}
