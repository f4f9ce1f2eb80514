import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { cursor } from '../../lab/hazards/cures/cursor.ts';
import { cureScenarios } from '../../lab/hazards/cures/index.ts';
import { jobPayment } from '../../lab/hazards/cures/job-payment.ts';
import { digestOfCure, formatTable, problemOf, readCureResults, sourcesOf } from '../../lab/hazards/cures/results.ts';
import { locate } from '../../lab/hazards/cures/scenario.ts';
import { EXAMPLES, PINNED } from '../../lab/hazards/examples.ts';
import { scenarios } from '../../lab/hazards/scenarios/index.ts';
import { rules } from '../../rules/registry.ts';
import { runCase } from '../support/run-case.ts';

const results = readCureResults();
const ids = Object.keys(cureScenarios);
const readme = readFileSync(new URL('../../lab/hazards/README.md', import.meta.url), 'utf8');

it('has a scenario for every file and stored result, under an id of its own', () => {
  expect(Object.keys(results).sort()).toEqual([...ids].sort());
  expect(readdirSync(path.join(EXAMPLES, 'cures')).filter((file) => !ids.includes(path.basename(file, '.ts')))).toEqual(['clients']);
  expect(ids.filter((id) => id in scenarios)).toEqual([]);
});

it('lists every scenario and the measured tables in the README', () => {
  expect(ids.filter((id) => !readme.includes(`\`${id}\``))).toEqual([]);
  expect(readme).toContain(formatTable(cursor, results.cursor?.variants ?? {}));
  expect(readme).toContain(formatTable(jobPayment, results['job-payment']?.variants ?? {}));
});

describe.each(Object.entries(cureScenarios))('the cure %s', (id, scenario) => {
  it('ran the current files, and only the flawed variants failed', () => {
    const result = results[id];
    assert(result !== undefined, 'run `npm run lab -- hazards --update`');
    expect(result.sha256).toBe(digestOfCure(id, scenario));
    expect(problemOf(scenario, result.variants)).toBeUndefined();
  });

  it.each(scenario.advised)('clears the finding of its rule in %s', async (variant) => {
    expect(rules.map((rule) => rule.id)).toContain(scenario.rule);
    const { file } = locate(id, variant);
    const files = new Map(sourcesOf(id, [variant]));
    // A blank line before unindented text separates two declarations.
    const declarations = (files.get(file) ?? '').split(/\n\n(?=\S)/);
    const isFlawed = (text: string): boolean => scenario.flawed.includes(/^export (?:const|async function) (\w+)/.exec(text)?.[1] ?? '');
    files.set(file, declarations.filter((text) => !isFlawed(text)).join('\n\n'));
    files.set('package.json', JSON.stringify({ name: 'wallets', scripts: { start: `node ${file}` }, dependencies: PINNED }));
    const { findings } = await runCase({ rule: scenario.rule, files, marks: [] });
    expect(findings.map(({ messageId }) => messageId)).toEqual(scenario.remaining ?? []);
  });
});

it.each([
  [['0', '1'], ['0'], undefined],
  [['0'], ['0'], 'old must fail a trial'],
  [['1'], ['0', '1'], 'cured fails under: crash'],
  [['1'], [], 'cured did not run under: crash'],
])('judges the outcomes %j and %j', (old, cured, problem) => {
  const { crash } = cursor.trials;
  assert(crash !== undefined);
  const scenario = { ...cursor, flawed: ['old'], advised: ['cured'], trials: { crash } };
  expect(problemOf(scenario, { old: { crash: old }, cured: { crash: cured } })).toBe(problem);
});
