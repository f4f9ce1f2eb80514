import { describe, expect, it } from 'vitest';
import {
  assignments,
  firstTable,
  parseSql,
  setsFromSubquery,
  setsInterpolatedColumns,
  whereClause,
} from '../../../src/link/sql/clauses.ts';
import { withoutCommentsIfSql } from '../../../src/link/sql/comments.ts';
import { effectOfStatement } from '../../../src/link/sql/effect.ts';
import { keysOfMigrations } from '../../../src/link/sql/migrations.ts';
import { boundColumns, placeholderIndexAt } from '../../../src/link/sql/placeholders.ts';
import { clausesOf, queriesIn, writesIn, type Query } from '../../../src/link/sql/queries.ts';
import { sourceOf } from '../../../src/link/sql/tokens.ts';

const set = (sql: string) => Object.fromEntries(assignments(sql).map(({ column, value }) => [column, value]));
const clauses = (sql: string, query: Query | undefined) =>
  query?.clauses.slice(1).map(({ keyword, tokens }) => `${keyword}: ${sourceOf(sql, tokens())}`);

describe('SET and WHERE', () => {
  it.each([
    '(SELECT max(n) FROM u WHERE team = 1)',
    'extract(epoch FROM now())',
    'x IS DISTINCT FROM y',
    'ARRAY[1, 2]',
    "'it''s, -- WHERE ('",
    String.raw`'it\'s, WHERE'`,
    String.raw`E'\', WHERE'`,
    String.raw`'C:\'`,
    "$$it's, -- WHERE$$",
    '$tag$ $$, /* $tag$',
    "data #> '{x,y}'",
    "data #>> '{x}'",
    "data #- '{x}'",
    'flags # 4',
    'flags # mask',
    '"where"',
    't.limit',
    '$1::int',
    '?',
    '?0?',
    ':from',
    '@limit',
  ])('reads past the value %s', (value) => {
    const sql = `UPDATE t SET a = ${value}, b = 2 WHERE id = 3 RETURNING c`;
    expect([set(sql), whereClause(sql), withoutCommentsIfSql(sql)]).toEqual([{ a: value, b: '2' }, 'id = 3', sql]);
  });

  it.each([
    'UPDATE t SET (a, b) = (1, 2)',
    'UPDATE t SET t."a"=1,`b`=2 FROM u, v',
    'SET LOCAL x = 0; UPDATE t SET a = 1, b = 2; COMMIT',
    'INSERT INTO t (a) VALUES (0) ON DUPLICATE KEY UPDATE a = 1, b = 2',
    'WITH done AS (UPDATE t SET a = 1, b = 2) SELECT * FROM done',
    'MERGE INTO t USING u ON t.id = u.id WHEN MATCHED THEN UPDATE SET a = 1, b = 2 WHEN NOT MATCHED THEN DO NOTHING',
  ])('finds the assignments of %s', (sql) => {
    expect([firstTable(sql), set(sql)]).toEqual(['t', { a: '1', b: '2' }]);
  });

  it.each([
    ['SELECT count(*) FILTER (WHERE ok), (SELECT 1 FROM u WHERE a) FROM t', ''],
    ['SELECT EXISTS (SELECT 1 FROM t WHERE a)', 'a'],
    ['SELECT * FROM (SELECT * FROM t WHERE a) x WHERE b ORDER BY c LIMIT 1', 'b AND a'],
    ['INSERT INTO t (k) VALUES (1) ON CONFLICT (k) WHERE a DO UPDATE SET k = 1 WHERE b', 'b'],
    ['WITH due AS (SELECT id FROM u WHERE a OR b FOR UPDATE) UPDATE t SET n = 1 FROM due WHERE c', 'c AND (a OR b)'],
    ['WITH total AS (SELECT n FROM u WHERE a) UPDATE t SET n = (SELECT n FROM total) WHERE c', 'c'],
    ['WITH RECURSIVE r AS (SELECT id FROM t WHERE a UNION SELECT id FROM r) SELECT * FROM r', 'a'],
  ])('finds the condition of %s', (sql, condition) => {
    expect([firstTable(sql), whereClause(sql)]).toEqual(['t', condition]);
  });

  it('takes a JSON path for a column, but not the content of a string', () => {
    expect(parseSql("DELETE FROM t WHERE data #>> '{job,owner}' = 'version = 1'").condition).toEqual(['owner']);
  });

  it('finds a sum only among the assignments', () => {
    expect(effectOfStatement('UPDATE t SET a = 1 WHERE n = m + 1')).toBe('idempotent');
    expect(effectOfStatement('UPDATE t SET a = 1; UPDATE u SET n = n + 1')).toBe('write');
  });

  it('counts no placeholder in a string', () => {
    const sql = "INSERT INTO t (a, b, c) VALUES ('why?', coalesce(?, ?), ?)";
    expect(boundColumns(sql).map(({ column, at }) => [column, placeholderIndexAt(sql, at)])).toEqual([['c', 2]]);
  });

  it.each([
    ['?', undefined],
    ['"?0?"', undefined],
    ['app. ? ', undefined],
    [' ? .jobs', 'jobs'],
    ['[dbo].[Jobs]', 'jobs'],
  ])('names the table %s', (table, name) => {
    expect(firstTable(`UPDATE ${table} SET a = 1 WHERE id = (SELECT id FROM u FOR UPDATE SKIP LOCKED)`)).toBe(name);
  });

  it.each([
    ['at = now()', true],
    ['balance = $1', false],
  ])('judges a subquery beside %s in either order', (other, expected) => {
    const lists = [`n = (SELECT 1), ${other}`, `${other}, n = (SELECT 1)`];
    expect(lists.map((list) => setsFromSubquery(`UPDATE t SET ${list}`))).toEqual([expected, expected]);
  });

  it('tells interpolated columns from interpolated values', () => {
    expect(['UPDATE t SET a = 1, ?', 'UPDATE t SET a = coalesce(a, ?)'].map(setsInterpolatedColumns)).toEqual([true, false]);
  });
});

describe('inner queries', () => {
  it('keeps the clauses of a subquery', () => {
    const sql = "UPDATE jobs SET status = 'busy' WHERE id IN (SELECT id FROM jobs WHERE status = 'new' FOR UPDATE SKIP LOCKED)";
    const [where] = clausesOf(queriesIn(sql)[0], 'where');
    expect(clauses(sql, where?.subqueries[0])).toEqual(['select: id', 'from: jobs', "where: status = 'new'", 'for: UPDATE SKIP LOCKED']);
  });

  it('reads the statements in the body of a function', () => {
    const sql = `CREATE FUNCTION pay() RETURNS void AS $fn$ BEGIN
      UPDATE t SET n = n + 1 WHERE id = 1; -- it's new otherwise
      IF NOT FOUND THEN INSERT INTO t (n) VALUES ($$;$$); END IF;
    END $fn$ LANGUAGE plpgsql`;
    expect(writesIn(sql).map((query) => clauses(sql, query))).toEqual([
      ['update: t', 'set: n = n + 1', 'where: id = 1'],
      ['insert: ', 'into: t (n)', 'values: ($$;$$)'],
    ]);
    expect(queriesIn(sql)[0]?.clauses[0]?.subqueries).toEqual(expect.arrayContaining([...writesIn(sql)]));
  });

  it('applies a DO block of a migration, but not a dollar-quoted string', () => {
    const sql = "COMMENT ON TABLE t IS $$ALTER TABLE t ADD UNIQUE (a); it's$$; DO $$ BEGIN ALTER TABLE t ADD UNIQUE (b); END $$";
    expect(keysOfMigrations([sql])).toMatchObject([{ table: 't', columns: ['b'] }]);
  });
});

describe('other text', () => {
  it.each(['git log --oneline', 'DELETE /files/*', 'Update failed -- retrying', '-- lock\nreturn 1', '# Title'])('keeps %j', (text) => {
    expect(withoutCommentsIfSql(text)).toBe(text);
  });

  it.each(['(', ')', "'", '"', '/* ', '/* /* */', '$a$', '(SELECT 1 FROM ', '-- \n', ' # ', ';'])('survives many of %j', (piece) => {
    const sql = `UPDATE t SET a = 1 WHERE b = 2 AND ${piece.repeat(20_001)}`;
    expect([firstTable(sql), parseSql(sql)]).toEqual(['t', { condition: ['b'], written: ['a'] }]);
  });

  it('reads past a string of 5 MB', () => {
    expect(whereClause(`UPDATE t SET a = '${'x'.repeat(5_000_000)}' WHERE b`)).toBe('b');
  });
});
