/** Does a filter select claimed rows, or old ones? */
import { AGE_COLUMN } from '../../link/heuristics/index.ts';
import { comparesAge, whereClause } from '../../link/sql/index.ts';
import { assignmentTo } from './assigned-values.ts';
import type { Claim } from './claim-runs.ts';
import type { TableStatement } from './table-index.ts';

/** Whether the filter selects claimed rows. `any`: it does not test the claim. */
export function matchesClaimed(
  { column, state, statement: claiming }: Pick<Claim, 'column' | 'state' | 'statement'>,
  { filter, sql }: TableStatement,
): 'yes' | 'no' | 'any' | 'unknown' {
  const tests = state === undefined ? [] : filter.filter((test) => test.column === column);
  const answers = tests.map(({ operator, constants, role }) => {
    if (constants === undefined || typeof constants[0] === 'number' || operator === 'unknown') return 'unknown';
    if (constants.some((value) => String(value).toLowerCase() === state?.toLowerCase()) !== (operator === '=')) return 'no';
    return role === 'unknown' ? 'unknown' : 'yes';
  });
  // In `status = 'queued' AND (SELECT count(*) … WHERE status = 'running') < 5`, the tests are about different rows.
  const isExcluded = sql !== undefined && tests.some(({ role }, index) => role !== 'alternative' && answers[index] === 'no');
  if (answers.includes('yes')) return isExcluded ? 'unknown' : 'yes';
  if (answers.includes('unknown')) return 'unknown';
  const ages = filter.filter((test) => isAgeTest(test) && assignmentTo(claiming, test.column) !== undefined);
  if (tests.length === 0) return ages.length > 0 ? 'yes' : 'any';
  return ages.length > 0 && [...ages, ...tests].every(({ role }) => role === 'alternative' || role === 'unknown') ? 'unknown' : 'no';
}

function isAgeTest({ column, operator }: TableStatement['filter'][number]): boolean {
  return operator.startsWith('<') && AGE_COLUMN.test(column);
}

export function testsAge({ filter, sql = '' }: TableStatement): boolean {
  return filter.some(isAgeTest) || comparesAge(whereClause(sql));
}

/** The timestamps that the filter requires to be old. */
export function agedColumns({ filter }: TableStatement): readonly string[] {
  return filter.filter(isAgeTest).map(({ column }) => column);
}

/** The states that the filter asks for by name, in lower case. */
export function selectedStates({ filter }: TableStatement, column: string): readonly string[] {
  const tests = filter.filter((test) => test.column === column && test.operator === '=');
  return tests.flatMap(({ constants = [] }) => constants.map((state) => String(state).toLowerCase()));
}
