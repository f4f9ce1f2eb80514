import { describe, expect, it } from 'vitest';
import { assignments, firstTable, insertedValue, parseSql, upperBoundedColumns, whereClause } from '../../../src/link/sql/clauses.ts';

const claim = 'UPDATE app."Jobs" SET owner = $1, locked_at = now() WHERE id <> $2 AND locked_at < $3';

describe('SQL clauses', () => {
  it('splits a statement at WHERE', () => {
    expect(whereClause('DELETE FROM jobs WHERE id = 1')).toBe('id = 1');
    expect(whereClause('DELETE FROM elsewhere')).toBe('');
  });

  it('finds the table without its schema and quotes', () => {
    expect(firstTable(claim)).toBe('jobs');
    expect(firstTable('SELECT 1')).toBeUndefined();
  });

  it('separates compared columns from written ones', () => {
    expect(parseSql(claim)).toEqual({ condition: ['id', 'locked_at'], written: ['owner', 'locked_at'] });
    expect(assignments(claim).map(({ column, value }) => `${column} = ${value}`)).toEqual(['owner = $1', 'locked_at = now()']);
  });

  it('treats JSON keys as columns', () => {
    expect(parseSql("UPDATE jobs SET data = data - 'lockedAt' WHERE data ->> 'owner' = $1")).toEqual({
      condition: ['owner'],
      written: ['data', 'lockedAt'],
    });
  });

  it('does not take <> for an upper bound', () => {
    expect(upperBoundedColumns(whereClause(claim))).toEqual(['locked_at']);
  });

  it('pairs an inserted column with its value, past commas in calls and strings', () => {
    const insert = "INSERT INTO locks (name, owner, expires) VALUES ('a,b', concat($1, $2), NULL)";
    expect(insertedValue(insert, /expires/)).toBe('NULL');
    expect(insertedValue(insert, /ttl/)).toBeUndefined();
  });
});
