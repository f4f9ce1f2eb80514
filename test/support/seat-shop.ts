import { SIGNED } from './answer-project.ts';
import { scratch } from './scratch.ts';

export const ALL_ROWS = "app.get('/all', async (req, res) => res.json((await db.query('SELECT * FROM bookings')).rows));\n";

/** Two places of one problem. Two rules report the second. */
export const RETRIES = `async function quote() {
  for (let attempt = 0; attempt < 5; attempt++) {
    try { return await fetch('https://quotes.example.com/q', { signal: AbortSignal.timeout(900) }); } catch (error) { if (attempt === 4) throw error; }
  }
}
async function stock() {
  for (let attempt = 0; attempt < 30; attempt++) {
    try { return await fetch('https://stock.example.com/s', { signal: AbortSignal.timeout(900) }); } catch (error) { if (attempt === 29) throw error; }
    await new Promise((resolve) => setTimeout(resolve, 300));
  }
}
app.get('/q', async (req, res) => res.sendStatus((await quote()).status));
app.get('/s', async (req, res) => res.sendStatus((await stock()).status));
`;

/** A service with a place to check at line 6, and a missing timeout. `moreCode` starts at line 12. */
export function seatShop(moreCode = '', files: Readonly<Record<string, string>> = {}): string {
  const dependencies = { express: '5', pg: '8', ws: '8', bullmq: '5' };
  return scratch({
    '.git/': '',
    'design-review.yml': SIGNED,
    'package.json': JSON.stringify({ name: 'shop', type: 'module', scripts: { start: 'node src/main.js' }, dependencies }),
    'src/main.js': `import express from 'express';
import pg from 'pg';
const db = new pg.Pool({ query_timeout: 3000, connectionTimeoutMillis: 3000 });
const app = express();
app.post('/book', async (req, res) => {
  await db.query('UPDATE seats SET taken = true WHERE id = $1', [req.body.seat]);
  await db.query('INSERT INTO bookings VALUES ($1)', [req.body.seat]);
  res.end();
});
app.get('/rates', async (req, res) => res.sendStatus((await fetch('https://rates.example.com/today')).status));
const server = app.listen(3000);
${moreCode}`,
    ...files,
  });
}
