import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

function check(rule: string, code: string): ReturnType<typeof analyse> {
  const root = scratch({ 'main.ts': `import { Pool } from 'pg'; const pool = new Pool(); ${code}` });
  return analyse({ root, rules: [rule], hotspots: true });
}

describe('a lower bound with a cutoff', () => {
  it.each([
    ['cutoff', 'holds'],
    ['given ? cutoff : new Date(0)', 'holds'],
    ['given ? cutoff : new Date(Date.now() - 1000)', 'holds'],
    ['given < cutoff ? cutoff : given', 'unknown'],
    ['new Date(given.at ?? cutoff)', 'unknown'],
  ])('%s %s', async (bound, verdict) => {
    const code = `export function list(given) { const cutoff = new Date(Date.now() - 86400000); const bound = ${bound};
      return pool.query('SELECT * FROM notes WHERE updated_at > $1', [bound]); }`;
    const { judgements } = await check('no-wall-clock-ordering', code);
    expect(judgements.filter(({ location }) => location.start.line === 2)).toMatchObject([{ verdict }]);
  });

  it.each([
    ['last_pulled_at', 1],
    ['from', 0],
  ])('from the search parameter %s gives %i watermarks', async (name, count) => {
    const code = `export async function GET(request) {
      const given = new Date(Number(new URL(request.url).searchParams.get('${name}')));
      const cutoff = new Date(Date.now() - 86400000);
      const changes = await pool.query('SELECT * FROM notes WHERE updated_at > $1', [given < cutoff ? cutoff : given]);
      return Response.json({ changes, timestamp: Date.now() });
    }`;
    expect((await check('no-wall-clock-ordering', code)).findings).toHaveLength(count);
  });
});
