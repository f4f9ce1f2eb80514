import { describe, expect, it } from 'vitest';
import { constantResults, mayComputeTime, thresholdsIn } from '../../../src/link/sql/expressions.ts';
import { definesSchedule, hasSubqueryOrJoin, mayTakeLock, selectsCount, updateConditions } from '../../../src/link/sql/statement-shape.ts';

describe('the shape of a statement', () => {
  it.each([
    ['SELECT 1 FROM a LEFT JOIN b ON x', hasSubqueryOrJoin],
    ['SELECT COUNT (*) FROM jobs', selectsCount],
    ['SELECT pg_advisory_xact_lock(1)', mayTakeLock],
    ['SELECT id FROM jobs LIMIT 1 ?', mayTakeLock],
    ['SELECT cron.schedule(a, b)', definesSchedule],
    ['failed_at+5 < now()', mayComputeTime],
  ])('reads %s as code, but not in a string or a comment', (sql, test) => {
    expect([sql, `SELECT '${sql}'`, `SELECT 1 -- ${sql}`].map((text) => test(text))).toEqual([true, false, false]);
  });

  it.each([
    "SELECT cron.schedule('* * * * *', $$UPDATE jobs SET s = 'new' WHERE s = 'busy'$$);",
    "SELECT cron.schedule('* * * * *', 'UPDATE jobs SET s = ''new'' WHERE s = ''busy''');",
    "CREATE EVENT e ON SCHEDULE EVERY 1 MINUTE DO UPDATE jobs SET s = 'new' WHERE s = 'busy';",
  ])('finds the scheduled update in %s', (sql) => {
    expect(definesSchedule(sql)).toBe(true);
    expect(updateConditions(sql)).toEqual(["s = 'busy'"]);
  });

  it('reads the branches and the threshold of a CASE', () => {
    const sql = "CASE WHEN coalesce(tries, 0) + 1 >= 5 THEN 'Gave-up' WHEN note = 'tries > 2' THEN s ELSE 'new' END";
    expect(constantResults(sql)).toEqual(['Gave-up', undefined, 'new']);
    expect(thresholdsIn(sql)).toEqual([{ column: 'tries', addsOne: true, operator: '>=', operand: '5' }]);
  });
});
