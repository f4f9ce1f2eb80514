import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeFiles } from '../../bench/rewrites/write-files.ts';
import { callerPaths } from '../../bench/scale/caller-paths.ts';
import { DATABASE_SHAPES } from '../../bench/scale/database-shapes.ts';
import { hookSteps, ties } from '../../bench/scale/pairs.ts';
import { recursiveClients } from '../../bench/scale/repeated-searches.ts';
import { SHAPES, type Shape } from '../../bench/scale/shapes.ts';
import { UNUSED_SHAPES } from '../../bench/scale/unused-shapes.ts';
import { analyse } from '../../src/engine/analyse.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import { scratch } from '../support/scratch.ts';

const MANIFEST = JSON.stringify({ name: 'service', private: true, dependencies: { axios: '1.7.0', express: '4.19.0' } });
const shapes = [...SHAPES, ...UNUSED_SHAPES].filter(({ id }) => ['awaits', 'imports', 'unreached'].includes(id));

/** The query steps of the rules, the hotspots, the inventory and the search for unknown packages. */
async function stepsAt(shape: Shape, size: number): Promise<number> {
  const root = mkdtempSync(path.join(tmpdir(), 'fallacies-growth-'));
  onTestFinished(() => {
    rmSync(root, { recursive: true, force: true });
  });
  const sources = Object.entries(shape.files(size)).map(([name, text]) => [`src/${name}`, text] as const);
  writeFiles(root, [['package.json', MANIFEST], ...sources]);
  const analysis = await analyse({
    root,
    contexts: ['server'],
    hotspots: true,
    ...(DATABASE_SHAPES.includes(shape) && { rules: ['no-lost-update', 'require-idempotency-key'] }),
  });
  expect(analysis.findings).toHaveLength(shape.findings ?? size);
  const world = provenanceOf(analysis)?.world;
  const files = sources.map(([name]) => name).filter((name) => !name.endsWith('.sql'));
  expect(world?.inventory({ files, searched: files }).warnings).toEqual([]);
  const topology = world.topology(files);
  expect(files.flatMap((file) => topology.unknownImportsIn(file))).toEqual([]);
  return world?.steps.total ?? NaN;
}

it.each([...shapes, ...DATABASE_SHAPES])('takes steps in proportion to the size of $id', async (shape) => {
  expect((await stepsAt(shape, 200)) / (await stepsAt(shape, 20))).toBeLessThan(11);
});

it('judges in full six clients that each retry by calling themselves in eight places', async () => {
  const { findings, warnings } = await analyse({
    root: scratch({ 'package.json': MANIFEST, ...recursiveClients(6, 8) }),
    contexts: ['server'],
  });
  expect(warnings).toEqual([]);
  expect(findings.filter(({ rule }) => rule === 'require-jitter')).toHaveLength(48);
});

it('cites ten readers of a tie, and keeps the files of all for --changed', async () => {
  const { findings, judgements } = await analyse({ root: scratch(ties(12)), contexts: ['server'], rules: ['no-wall-clock-ordering'] });
  expect(findings.map(({ related }) => related.length)).toEqual(Array(12).fill(10));
  expect(judgements.find(({ messageId }) => messageId === 'tie')?.usedIn).toHaveLength(12);
});

it('takes steps in proportion to the lookups and inserts of a webhook', async () => {
  const stepsOf = async (size: number): Promise<number> => {
    const analysis = await analyse({ root: scratch(hookSteps(size)), contexts: ['server'], rules: ['require-idempotency-key'] });
    expect(analysis.findings).toHaveLength(size);
    return provenanceOf(analysis)?.world.steps.total ?? NaN;
  };
  expect((await stepsOf(100)) / (await stepsOf(10))).toBeLessThan(11);
});

it('gives the pool of caller-paths no finding of its own, since the benchmark expects only one', async () => {
  const { findings } = await analyse({
    root: scratch({ 'package.json': MANIFEST, 'index.ts': callerPaths(2) }),
    contexts: ['server'],
    rules: ['no-lost-update', 'require-error-listener', 'require-timeout'],
  });
  expect(findings.map(({ rule }) => rule)).toEqual(['no-lost-update']);
});
