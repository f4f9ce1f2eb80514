import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { format } from 'prettier';
import { expect, it } from 'vitest';
import type { Review } from '../../checklist/index.ts';
import { analyse } from '../../src/engine/analyse.ts';
import type { CheckReport } from '../../src/report/index.ts';
import { GIT_ENV } from '../support/git-repository.ts';
import { runCli } from '../support/run-cli.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const CODE = `import axios from 'axios';
export async function free(store, id) { audit(1); await store.delete('lock/' + id); }
export async function load() { audit(1); return axios.get('https://prices.example.com/all'); }
`;

it('keeps entries through a rename and Prettier, until their functions are edited', async () => {
  const root = scratch({ 'package.json': '{ "dependencies": { "axios": "1.7.0" } }', 'src/old.js': CODE });
  const json = async (...argv: string[]) => JSON.parse((await fallacies(root, ...argv, '--format', 'json')).stdout) as unknown;
  const check = async (...flags: string[]) => (await json('check', '--show', 'hotspots', ...flags)) as CheckReport;
  const { hotspots = [], findings } = await check();
  const entries = [
    { id: hotspots[0]?.fingerprint, answer: 'yes', why: 'One holder.', by: 'platform' },
    { id: findings[0]?.fingerprint, dismissed: 'The proxy times out.', by: 'platform' },
  ];
  expect(await runCli(['answer', '--stdin'], { cwd: root, analyse, stdin: JSON.stringify(entries) })).toMatchObject({ code: 0 });

  const formatted = await format(CODE, { parser: 'babel', printWidth: 30, semi: false });
  const lineOf = (code: string) => formatted.split('\n').findIndex((line) => line.includes(code)) + 1;
  const current = (code: string) => [{ status: 'applied', citations: [{ status: 'current', path: 'src/new.js', line: lineOf(code) }] }];
  rmSync(path.join(root, 'src/old.js'));
  writeFileSync(path.join(root, 'src/new.js'), formatted);
  expect(await json('review')).toMatchObject({ hotspotAnswers: current('store.delete'), triage: current('axios.get') });

  for (const command of [['init'], ['add', '.']]) execFileSync('git', command, { cwd: root, env: GIT_ENV, stdio: 'pipe' });
  writeFileSync(path.join(root, 'src/new.js'), formatted.replaceAll('audit(1)', 'audit(2)'));
  expect((await check('--staged')).hotspots).toEqual([]);
  expect((await check()).hotspots).toMatchObject([{ status: 'open' }]);
  const { hotspotAnswers = [], triage = [] } = (await json('review')) as Review;
  expect([...hotspotAnswers, ...triage].map(({ citations }) => citations?.[0]?.status)).toEqual(['stale', 'stale']);
});
