import { cpSync, readdirSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import vm from 'node:vm';
import { expect, it, onTestFinished, vi } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import { limits } from '../../src/link/query/limits.ts';
import { fallacies } from '../support/real-cli.ts';
import { scratch } from '../support/scratch.ts';

const FIXTURES = path.resolve(import.meta.dirname, '../../fixtures');
const repositories = readdirSync(path.join(FIXTURES, 'repositories'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => `repositories/${name}`);

function releaseAfterEveryPhase(): void {
  // In a worker whose heap other files have filled, each release would force a full garbage collection.
  const collector = vi.spyOn(vm, 'runInNewContext').mockReturnValue(() => undefined);
  syncBuiltinESMExports();
  onTestFinished(() => {
    collector.mockRestore();
    syncBuiltinESMExports();
  });
  const usual = { ...limits.query };
  onTestFinished(() => void Object.assign(limits.query, usual));
  Object.assign(limits.query, { keptEvaluations: 0, keptEvaluationsPerFile: 0 });
}

it.each(['demo', 'compatibility/0.8.0/billing', ...repositories])(
  'gives the same review of %s if no phase keeps its results',
  async (name) => {
    const root = scratch();
    cpSync(path.join(FIXTURES, name), root, { recursive: true });
    const { code, stdout } = await fallacies(root, 'review', '--json');
    expect(code).toBe(0);
    releaseAfterEveryPhase();
    expect(await fallacies(root, 'review', '--json')).toMatchObject({ code, stdout });
  },
);

it('computes released results again', async () => {
  const steps = async () => provenanceOf(await analyse({ root: path.join(FIXTURES, 'demo'), contexts: ['server'] })).world.steps.total;
  const kept = await steps();
  releaseAfterEveryPhase();
  expect(await steps()).toBeGreaterThan(kept * 1.5);
});
