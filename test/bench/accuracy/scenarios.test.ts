import { expect, it } from 'vitest';
import { readSites, SCENARIOS, scoreScenario } from '../../../bench/accuracy/scenarios.ts';
import { scratch } from '../../support/scratch.ts';

it('keeps first scores apart from fitted sites, and names what it could not score', async () => {
  const corpus = scratch({
    'a+shop/package.json': '{ "dependencies": { "express": "4", "pg": "8" } }',
    'a+shop/src/app.ts': `import express from 'express'; import { Pool } from 'pg'; const pool = new Pool();
      express().post('/pay/callback', async ({ body }) => {
        await pool.query('UPDATE users SET credits = credits + $1 WHERE id = $2', [body.amount, body.user]);
      });`,
  });
  const site = { repo: 'a/shop', parent: 'abc', path: 'src/app.ts', line: 1, rule: 'require-idempotency-key' };
  const sites = [
    { ...site, verdict: 'bug' as const },
    { ...site, verdict: 'ok' as const },
    { ...site, also: [{ path: site.path, line: 3 }], foundFirst: false },
    { ...site, repo: 'a/absent', foundFirst: true },
  ];
  expect(await scoreScenario(sites, corpus, true)).toEqual([
    'trial, first score (stored): 1 of 2 bugs and 0 of 0 correct sites are findings',
    'trial, fitted since: 1 of 1 bugs and 0 of 0 correct sites are findings',
    'fitted from the start: 0 of 1 bugs and 0 of 1 correct sites are findings',
    'missed: a/shop src/app.ts:1',
    'not laid out, so not scored: a/absent abc',
  ]);
});

it.each(SCENARIOS)('pins each service of %s to one commit', (scenario) => {
  const sites = readSites(scenario);
  expect(sites.filter(({ parent }) => !/^[\da-f]{40}$/.test(parent))).toEqual([]);
  expect(new Set(sites.map(({ repo, parent }) => repo + parent)).size).toBe(new Set(sites.map(({ repo }) => repo)).size);
});
