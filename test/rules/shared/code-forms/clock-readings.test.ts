import { describe, expect, it } from 'vitest';
import { analyse } from '../../../../src/engine/analyse.ts';
import { inDirectory } from '../../../support/run-case.ts';

const HEADER = `import axios from 'axios'; import dayjs from 'dayjs'; import express from 'express'; import { Pool } from 'pg';
import { DateTime } from 'luxon'; import { PrismaClient } from '@prisma/client'; import { clock, cyclic, nowMs, seconds, today } from './time';
const pool = new Pool({ query_timeout: 5000 }); const prisma = new PrismaClient(); const app = express(); app.listen(80);
`;
const TIME = `export const nowMs = () => Date.now();
export const clock = { now: () => nowMs() };
export const cyclic = () => (globalThis.again ? cyclic() : Date.now());
export const seconds = () => Math.floor(nowMs() / 1000);
export const today = () => require('dayjs')().format('YYYY-MM-DD');`;

/** The rule's verdicts, and `hotspot` for each of its hotspots. */
function resultsOf(id: string, source: string): Promise<readonly string[]> {
  return inDirectory(
    new Map(Object.entries({ 'package.json': '{}', 'src/main.ts': HEADER + source, 'src/time.ts': TIME })),
    async (root) => {
      const { judgements, hotspots = [] } = await analyse({ root, contexts: ['server'], rules: [id], hotspots: true });
      return [...judgements.map(({ verdict }) => verdict), ...hotspots.map(() => 'hotspot')];
    },
  );
}

const insert = (id: string): string =>
  `export async function add() { const id = ${id}; await pool.query('INSERT INTO orders (id) VALUES ($1)', [id]); }`;
const retry = (before: string, test: string): string => `export async function load(job) { ${before}
  while (true) { try { return await axios.get('/a'); } catch (error) { if (${test}) throw error; } } }`;
const lease = (now: string, length: number): string => `export async function take(me) {
  const taken = await pool.query('UPDATE locks SET owner = $1, locked_until = $2 WHERE name = $3 AND locked_until < $4', [me, ${now} + ${length}, 'a', ${now}]);
  if (taken.rowCount === 0) return;
  try { await axios.post('/payouts', {}, { timeout: 5000 }); }
  finally { await pool.query('UPDATE locks SET owner = NULL, locked_until = 0 WHERE name = $1 AND owner = $2', ['a', me]); } }`;

describe('a clock reading', () => {
  it.each(['Date.now()', '+new Date()', 'dayjs().valueOf()', 'DateTime.now().toMillis()', 'nowMs()', 'clock.now()', 'cyclic()'])(
    'is %s for every rule',
    async (now) => {
      expect(await resultsOf('no-wall-clock-id', insert(now))).toContain('breaks');
      expect(await resultsOf('require-retry-limit', retry(`const end = ${now} + 5000;`, `${now} > end`))).toEqual(['holds']);
      expect(await resultsOf('no-lease-shorter-than-work', lease(now, 3000))).toContain('breaks');
    },
  );

  it.each(['seconds()', 'dayjs().unix()'])('keeps the unit of %s', async (now) => {
    expect(await resultsOf('no-lease-shorter-than-work', lease(now, 3))).toContain('breaks');
    expect(await resultsOf('no-lease-shorter-than-work', lease(now, 3000))).not.toContain('breaks');
  });

  it('is neither a day nor a converted field', async () => {
    expect(await resultsOf('no-wall-clock-id', insert('today()'))).not.toContain('breaks');
    expect(await resultsOf('require-retry-limit', retry('', 'new Date(job.at) > job.end'))).not.toContain('holds');
  });

  it('is no hotspot beside a random part', async () => {
    const send = (suffix: string): string => `app.post('/', () => require('courier').hand({ id: \`p\${Date.now()}${suffix}\` }));`;
    expect(await resultsOf('no-wall-clock-id', send(''))).toContain('hotspot');
    expect(await resultsOf('no-wall-clock-id', send('${Math.random().toString(16).slice(2)}'))).toEqual([]);
  });

  it.each([
    ['Date.now()', true],
    ['req.body.timestamp', true],
    ['0', false],
  ])('follows %s into the writer of a log', async (at, isHotspot) => {
    const source = `async function append(entry) { await pool.query('INSERT INTO gate_events (at) VALUES ($1)', [entry.at]); }
      app.post('/', (req) => append({ at: ${at} }));
      app.get('/', () => pool.query('SELECT * FROM gate_events ORDER BY at'));`;
    expect((await resultsOf('no-wall-clock-ordering', source)).includes('hotspot')).toBe(isHotspot);
  });

  it('is followed into SQL parameters that are passed one by one', async () => {
    const source = `app.get('/', async (req, res) => {
      const rows = await prisma.$queryRawUnsafe('SELECT * FROM notes WHERE team = ? AND updated_at > ?', 1, req.query.since);
      res.json({ rows, serverTime: nowMs() }); });`;
    expect(await resultsOf('no-wall-clock-ordering', source)).toContain('breaks');
  });
});
