const CALLS_PER_LEVEL = 10;

const UPDATE = `import { Pool } from 'pg';
const pool = new Pool({ query_timeout: 5000, connectionTimeoutMillis: 5000 }).on('error', console.error);

async function step0(id: string, amount: number) {
  const { rows } = await pool.query('SELECT points FROM cards WHERE id = $1', [id]);
  await pool.query('UPDATE cards SET points = $1 WHERE id = $2', [rows[0].points + amount, id]);
}
`;

function step(level: number): string {
  const calls = Array.from({ length: CALLS_PER_LEVEL }, (_, index) => `  if (amount > ${index}) await step${level - 1}(id, amount);\n`);
  return `async function step${level}(id: string, amount: number) {\n${calls.join('')}}\n`;
}

/** One lost update, which a route reaches on 10 to the power of `levels` call paths. */
export function callerPaths(levels: number): string {
  const steps = Array.from({ length: levels }, (_, index) => step(index + 1));
  return `import express from 'express';
${UPDATE}${steps.join('')}
express().post('/cards/:id', async (req, res) => {
  await step${levels}(req.params.id, req.body.amount);
  res.end();
}).listen(3000);
`;
}
