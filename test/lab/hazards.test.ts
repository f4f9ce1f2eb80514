import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { EXAMPLES, PINNED, readExample, VARIANTS, type Variant } from '../../lab/hazards/examples.ts';
import { digestOf, readHazardResult, showsHazard } from '../../lab/hazards/results.ts';
import { brokenTwins, pageExamples, scenarios } from '../../lab/hazards/scenarios/index.ts';
import { runCase, type Judged } from '../support/run-case.ts';

/** Analyses an example as a service of its own, with the manifests of its folder. */
function judge(name: string, rule: string, variant: Variant): Promise<Judged> {
  const manifests = readdirSync(path.join(EXAMPLES, name)).filter((file) => file.endsWith('.yaml'));
  const files = new Map([
    ['package.json', JSON.stringify({ name: 'wallets', scripts: { start: 'node service.ts' }, dependencies: PINNED })],
    ['service.ts', readExample(name, variant)],
    ...manifests.map((file) => [file, readFileSync(path.join(EXAMPLES, name, file), 'utf8')] as const),
  ]);
  return runCase({ rule, files, marks: [] }, true);
}

it('has a scenario for every folder of examples', () => {
  expect([...Object.keys(scenarios), 'cures', 'job-table', 'late-finish', 'marks', 'payments', 'refunds'].sort()).toEqual(
    readdirSync(EXAMPLES).sort(),
  );
});

describe.each(Object.entries(scenarios))('the scenario %s', (name, scenario) => {
  const result = readHazardResult(name);
  assert(result !== undefined, 'run `npm run lab -- hazards --update`');

  it('damaged the data with the flagged file only', () => {
    expect(showsHazard(result, scenario.correct)).toBe(true);
  });

  it.each(VARIANTS)('ran the current %s file', (variant) => {
    expect(result[variant].sha256).toBe(digestOf(name, variant));
  });

  it('gets neither a finding nor a hotspot in the advised file', async () => {
    const { findings, hotspots } = await judge(name, scenario.rule, 'advised');
    expect(findings).toEqual([]);
    expect(hotspots).toEqual([]);
  });
});

describe.each(Object.entries(pageExamples))('the example %s', (name, scenario) => {
  it('gets one finding in the flagged file', async () => {
    expect((await judge(name, scenario.rule, 'flagged')).findings).toHaveLength(1);
  });
});

it.each(Object.entries(brokenTwins))(
  'shows the broken twin %s as a finding or a hotspot, and passes none of it',
  async (name, { rule }) => {
    const { findings, hotspots, judgements } = await judge(name, rule, 'flagged');
    expect(judgements.filter(({ verdict }) => verdict === 'holds')).toEqual([]);
    expect([...findings, ...hotspots]).not.toEqual([]);
  },
);
