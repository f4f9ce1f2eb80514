import { describe, expect, it } from 'vitest';
import { sectionIn } from './support.ts';

/** What is written under a lock after a query of 600 parts, so many functions away from the holder. */
function writesAfterQuery(away: number, first = ''): readonly string[] {
  const before = `
    const query = () => [${'String(1), '.repeat(600)}];
    const step0 = () => Promise.all([pool.query('INSERT INTO tags (name) VALUES (1)'), api.post('/charges', { total: 1 })]);
    ${Array.from({ length: away }, (_, at) => `const step${String(at + 1)} = () => step${String(at)}();`).join('\n')}`;
  return sectionIn(`${first} query(); await step${String(away)}();`, {}, before)
    .effects.filter(({ fence }) => fence === 'none')
    .map(({ callee }) => callee);
}

describe('a critical section with 600 calls', () => {
  it('reports only the HTTP write three calls below the lock holder', () => {
    expect(writesAfterQuery(2)).toEqual(['api.post']);
  });

  it('reports database and HTTP writes in a direct callee of the lock holder', () => {
    expect(writesAfterQuery(0)).toEqual(['pool.query', 'api.post']);
  });

  it('reports no indirect write if the section acquires a second lock', () => {
    expect(writesAfterQuery(2, 'await billing.acquire(id);')).toEqual([]);
  });

  it('reports no write nine calls below the lock holder', () => {
    expect(writesAfterQuery(8)).toEqual([]);
  });
});
