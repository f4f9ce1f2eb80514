/** The statement that a call is part of, and the table that one of its nested options is about. */
import { chainOf, usesOfValue, type CallEvent, type FileUnit, type ValueId } from '../../link/ir/index.ts';
import { schemaName, tableKey } from '../../link/sql/index.ts';
import type { Program } from '../../link/values/index.ts';
import { declaredColumns, statementsAt, type TableStatement } from '../tables/index.ts';

export function statementAround(program: Program, unit: FileUnit, part: CallEvent | undefined): TableStatement | undefined {
  return part && chainOf(program, unit, part).flatMap((call) => statementsAt(program, { unit, call }))[0];
}

/** For `options` in `thread.findMany({ include: { lines: options } })`, the model of `lines`. */
export function tableAt(program: Program, statement: TableStatement, options: ValueId): string {
  const { unit } = statement.ref;
  const use = unit.value(options)?.kind === 'object' ? usesOfValue(unit, options).find((one) => one.as === 'property') : undefined;
  if (use === undefined || use.by <= options) return statement.table;
  const owner = tableAt(program, statement, use.by);
  if (/^(?:data|create|update|include|select|with)$/.test(use.key)) return owner;
  return tableKey(/^\w+/.exec(declaredColumns(program, unit, owner).get(schemaName(use.key)) ?? '')?.[0] ?? use.key);
}
