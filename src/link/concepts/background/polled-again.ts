/** Decides whether a row still matches a poll after a write. */
import { sourcesOf } from '../../dataflow/index.ts';
import { functionBody } from '../../ir/enclosing.ts';
import { guardsOf } from '../../ir/guards.ts';
import { setClauses } from '../../sql/clauses.ts';
import type { ReachedEffect } from '../../summaries/side-effects/reached.ts';
import type { Assignment } from '../../summaries/side-effects/statements/assignments.ts';
import { passedValue } from '../../summaries/side-effects/statements/callback-uses.ts';
import { normaliseColumnName } from '../../summaries/side-effects/statements/statement.ts';
import { possibleValuesOf, type CallRef } from '../../values/abstract.ts';
import type { Program } from '../../values/program.ts';
import { enumMembers, statementsAt, type TableStatement } from './table-index.ts';

export interface RowWrite extends TableStatement {
  readonly reached: ReachedEffect;
}

export const pathTo = ({ hops, effect }: ReachedEffect): readonly CallRef[] => [...hops, effect.ref];

export function rowWritesOf(program: Program, effects: readonly ReachedEffect[]): readonly RowWrite[] {
  return effects
    .flatMap((reached) => statementsAt(program, reached.effect.ref).map((statement) => ({ ...statement, reached })))
    .filter(({ table, operation }) => table !== '' && operation !== 'read' && operation !== 'insert');
}

/** The SQL expression that a statement assigns. */
export function assignedText({ sql = '' }: TableStatement, { column }: Assignment): string {
  return setClauses(sql).find((clause) => clause.column === column)?.value ?? '';
}

/** Undefined stands for a value that is no constant. */
function assignedValues(program: Program, write: TableStatement, assignment: Assignment): readonly unknown[] {
  const text = assignedText(write, assignment);
  if (/^\(?case\b/i.test(text)) return [...text.matchAll(/\b(?:then|else)\s+(?:'(\w+)')?/gi)].map(([, value]) => value);
  if (/^(?:null|false|\d+)$/i.test(text)) return [JSON.parse(text.toLowerCase())];
  if (assignment.values.length === 0) return [assignment.constant];
  // Before `save()`, each branch may assign its own status.
  const expressions = write.effect.assignments.filter(({ column }) => column === assignment.column).flatMap(({ values }) => values);
  return expressions.map(passedValue).flatMap((start) => {
    const { ids } = sourcesOf(start.unit, start.id, {
      edges: ['choice', 'merge'],
      matches: ({ kind }) => kind !== 'choice' && kind !== 'merge',
    });
    return ids.flatMap((id) =>
      possibleValuesOf(program.evaluate({ ...start, id })).map((value) =>
        value.is === 'constant' ? value.value : enumMembers(program, assignment.column, [{ ...start, id }])?.[0],
      ),
    );
  });
}

/** What the write does to the columns that the poll compares with constants. */
export function effectOnPoll(
  program: Program,
  write: TableStatement,
  poll: TableStatement,
): 'accepted' | 'excluded' | 'untouched' | 'unknown' {
  if (write.operation === 'delete') return 'excluded';
  if (write.assignments.length === 0 && write.operation !== 'increment') return 'unknown';
  const outcomes = write.assignments.map((assignment) => {
    const tests = poll.filter.filter(({ column }) => column === normaliseColumnName(assignment.column));
    if (tests.length === 0 || tests.some(({ operator }) => /[<>]/.test(operator))) return 'untouched';
    if (tests.some(({ constants, role, operator }) => constants === undefined || role === 'unknown' || operator === 'unknown'))
      return 'unknown';
    const values = assignedValues(program, write, assignment);
    const passes = (value: unknown): boolean => tests.some(({ operator, constants }) => constants?.includes(value) === (operator === '='));
    if (values.some((value) => value !== undefined && passes(value))) return 'accepted';
    return values.includes(undefined) && !passes(null) ? 'unknown' : 'excluded';
  });
  return (['excluded', 'unknown', 'accepted'] as const).find((outcome) => outcomes.includes(outcome)) ?? 'untouched';
}

/** The writes of a failure handler after which the poll finds the row again. */
export function requeuingWrites(program: Program, writes: readonly RowWrite[], poll: TableStatement): readonly RowWrite[] {
  const having = (outcome: string): readonly RowWrite[] => writes.filter((write) => effectOnPoll(program, write, poll) === outcome);
  const guards = ({ reached }: RowWrite): readonly string[] =>
    pathTo(reached).flatMap(({ unit, call }) =>
      guardsOf(functionBody(unit, call.function), call).map(({ test, wanted }) => [unit.path, test, wanted].join()),
    );
  const ending = [...having('excluded'), ...having('unknown')].map(guards);
  const isAlwaysEnded = (write: RowWrite): boolean => ending.some((needed) => needed.every((guard) => guards(write).includes(guard)));
  return [...having('accepted'), ...having('untouched').filter((write) => !isAlwaysEnded(write))];
}
