import { describe, expect, it } from 'vitest';
import { runCase } from '../../support/run-case.ts';

/** Each step calls the one below it ten times. */
function scheduleWith(levels: number, work: string) {
  const steps = Array.from({ length: levels }, (_, level) => `async function step${level + 1}() { ${`await step${level}();`.repeat(10)} }`);
  return `import cron from 'node-cron';
    import { Pool } from 'pg';
    const pool = new Pool();
    async function claim() {
      const { rowCount } = await pool.query('INSERT INTO runs (day) VALUES (CURRENT_DATE) ON CONFLICT DO NOTHING');
      return rowCount === 1;
    }
    async function step0() { await pool.query('UPDATE wallets SET balance = balance - 5'); await step1(); }
    ${steps.join('\n')}
    cron.schedule('0 7 * * *', async () => { ${work} });`;
}

describe('a schedule with many call paths and a cycle', () => {
  it.each([
    ['a claim before a trillion paths', 'holds', scheduleWith(12, 'if (await claim()) await step12();')],
    ['an inverted claim', 'unknown', scheduleWith(12, 'if (!(await claim())) await step12();')],
    ['a second path without the claim', 'unknown', scheduleWith(2, 'if (await claim()) await step2(); await step2();')],
  ])('with %s is %s', async (_title, expected, code) => {
    const { judgements } = await runCase({ rule: 'no-cron-on-every-replica', files: new Map([['main.ts', code]]), marks: [] });
    expect(judgements.map(({ verdict }) => verdict)).toEqual([expected]);
  });
});
