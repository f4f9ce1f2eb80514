import { describe, expect, it } from 'vitest';
import { runCase } from '../../../support/run-case.ts';

const READ = 'const { rows } = await db.query(`~SELECT balance, version FROM ~accounts WHERE ~id = $1~`, [id]);';
const VALUES = '[rows[0].balance + req.body.amount, id, rows[0].version]';

/** `~` marks the places for a comment. */
const CASES = [
  ['no-lost-update', 'breaks', `${READ} await db.query(\`~UPDATE accounts SET ~balance ~= $1 WHERE id = $2~\`, ${VALUES});`],
  [
    'no-lost-update',
    'holds',
    `${READ} await db.query(\`~UPDATE accounts SET balance = $1, ~version = version + 1 WHERE id = $2 AND version ~= $3\`, ${VALUES}).then(({ rowCount }) => { if (rowCount === 0) throw new Error('stale'); });`,
  ],
  ['no-unbounded-read', 'breaks', "const { rows } = await db.query(`SELECT *, 'limit 5' AS note FROM ~orders`); res.json(rows);"],
  ['no-unbounded-read', 'breaks', 'const { rows } = await db.query(`~SELECT * FROM ~orders~`); res.json(rows);'],
  [
    'no-wall-clock-ordering',
    'breaks',
    'await db.query(`~UPDATE docs SET ~body = $1, updated_at = $2 WHERE id = $3 AND updated_at ~< ~$2`, [req.body, Date.now(), id]);',
  ],
];

const COMMENTS = ['', "-- don't LIMIT 1 FOR UPDATE?\n", '/* WHERE version = $3 /* ( */ */', '/* ${id} */', ' # no LIMIT 1\n'];

describe.each(CASES)('%s %s', (rule, verdict, code) => {
  it.each(COMMENTS)('with the SQL comment %j', async (comment) => {
    const main = `import express from 'express';
      import pg from 'pg';
      const db = new pg.Pool();
      express().post('/:id', async (req, res) => { const { id } = req.params; ${code.split('~').join(comment)} });`;
    const files = new Map(Object.entries({ 'package.json': '{ "dependencies": { "express": "4", "pg": "8" } }', 'src/main.ts': main }));
    const { judgements } = await runCase({ rule, files, marks: [] });
    expect(judgements.map((judgement) => judgement.verdict)).toEqual([verdict]);
  });
});
