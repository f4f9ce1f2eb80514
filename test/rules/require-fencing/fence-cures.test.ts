import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { analyse } from '../../../src/index.ts';
import { scratch } from '../../support/scratch.ts';

const folder = new URL('../../../fixtures/rules/require-fencing/cures/', import.meta.url);
const cures = Object.fromEntries(readdirSync(folder).map((name) => [`src/${name}`, readFileSync(new URL(name, folder), 'utf8')]));

async function hotspotsIn(files: Record<string, string>): Promise<readonly string[]> {
  const { hotspots = [] } = await analyse({ root: scratch(files), rules: ['require-fencing'], hotspots: true });
  return hotspots.map(({ location }) => `${location.path}:${String(location.start.line)}`).sort();
}

describe('right and wrong fences in each store', () => {
  it('asks about each doubtful fence, and neither about a right one nor about the lock helper', async () => {
    const doubtful = Object.entries(cures).flatMap(([path, text]) =>
      text
        .split('\n')
        .flatMap((line, index, lines) =>
          line.includes('// unknown:') && lines[index - 2]?.startsWith('// Fenced') !== true ? `${path}:${String(index + 1)}` : [],
        ),
    );
    expect(doubtful.length).toBeGreaterThan(20);
    expect(await hotspotsIn(cures)).toEqual(doubtful.sort());
  }, 60_000);
});

describe('a script with SET NX', () => {
  const running = (script: string): Record<string, string> => ({
    'src/coins.ts': `import Redis from 'ioredis';
      const redis = new Redis();
      export const run = async (id: string, amount: number) => { await redis.eval("${script}", 2, 'a:' + id, 'b:' + id, amount); };`,
  });

  it('is no lock if it marks its own work as done', async () => {
    const script = "if redis.call('SET', KEYS[1], 1, 'NX', 'EX', 60) then redis.call('INCRBY', KEYS[2], ARGV[1]) end";
    expect(await hotspotsIn(running(script))).toEqual([]);
  });

  it('is a lock if it only issues a token', async () => {
    const script = "if redis.call('SET', KEYS[1], 1, 'NX', 'EX', 60) then return redis.call('INCR', KEYS[2]) end";
    expect(await hotspotsIn(running(script))).toEqual(['src/coins.ts:3']);
  });
});

describe('a fence in the options of a Sequelize update', () => {
  it.each([
    ['Card', 0],
    ['card', 1],
  ])('on %s gives %i findings', async (receiver, count) => {
    const code = `import { Op, Sequelize } from 'sequelize';
      import { withLock } from './lock';
      const Card = new Sequelize(process.env.DATABASE_URL).define('card', {});
      export const spend = (id: string) => withLock(id, async (fence) => {
        const [claimed] = await Card.update({ fence }, { where: { id, fence: { [Op.lt]: fence } } });
        if (claimed === 0) throw new Error('lock lost');
        const card = await Card.findByPk(id);
        await ${receiver}.update({ points: card.points - 1, fence }, { where: { id, fence: { [Op.lte]: fence } } });
      });`;
    const root = scratch({ 'src/spend.ts': code, 'src/lock.ts': cures['src/lock.ts'] ?? '' });
    expect((await analyse({ root, rules: ['require-fencing'] })).findings).toHaveLength(count);
  });
});

describe('an untested increment under a lock', () => {
  it.each([
    ['version', /`version`/],
    ['uses', /ON CONFLICT DO NOTHING/],
  ])('of %s gets the advice %s', async (column, advice) => {
    const code = `import { Pool } from 'pg';
      import Redlock from 'redlock';
      const pool = new Pool(), redlock = new Redlock([]);
      export const spend = (id: string) => redlock.using([id], 5000, async () => {
        const { rows } = await pool.query('SELECT * FROM cards WHERE id = $1', [id]);
        await pool.query('UPDATE cards SET points = $2, ${column} = ${column} + 1 WHERE id = $1', [id, rows[0].points - 1]);
      });`;
    const { findings } = await analyse({ root: scratch({ 'src/spend.ts': code }), rules: ['require-fencing'] });
    expect(findings.map(({ fix }) => fix)).toEqual([expect.stringMatching(advice)]);
  });
});
