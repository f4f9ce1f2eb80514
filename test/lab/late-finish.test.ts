import { describe, expect, it } from 'vitest';
import { readCureResults, sourcesOf } from '../../lab/hazards/cures/results.ts';
import { PINNED } from '../../lab/hazards/examples.ts';
import { runCase, type Judged } from '../support/run-case.ts';

const rule = 'require-fencing';

describe.each(['postgres', 'mongodb'])('a late worker on %s', (store) => {
  const id = `late-finish-${store}`;
  const variants = readCureResults()[id]?.variants ?? {};
  const fileOf = (filter: string): string => `late-finish/${store}-by-${filter}.ts`;
  const variantOf = (filter: string): string => `${fileOf(filter)}#runNextJob`;

  function judge(filter: string): Promise<Judged> {
    const files = new Map(sourcesOf(id, [variantOf(filter)]));
    files.set('package.json', JSON.stringify({ name: 'jobs', scripts: { start: `node ${fileOf(filter)}` }, dependencies: PINNED }));
    return runCase({ rule, files, marks: [] }, true);
  }

  it.each(['id', 'status'])("is reported if it finishes by %s, which ends the next worker's claim", async (filter) => {
    expect(variants[variantOf(filter)]?.['while B runs']).toContain('done A 1');
    expect((await judge(filter)).findings).toMatchObject([{ rule, messageId: 'lateFinish' }]);
  });

  it('is not reported with a token, which rejects its write but not its request', async () => {
    expect(variants[variantOf('token')]?.['while B runs']).toEqual(['done B 2', 'running none 1']);
    const { findings, hotspots } = await judge('token');
    expect([...findings, ...hotspots].filter((report) => report.rule === rule)).toEqual([]);
  });
});
