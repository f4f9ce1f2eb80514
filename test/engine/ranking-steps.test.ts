import { expect, it } from 'vitest';
import { analyse } from '../../src/engine/analyse.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import { scratch } from '../support/scratch.ts';

it('ranks the findings of one function in a linear number of steps', async () => {
  const steps = async (size: number): Promise<number> => {
    const root = scratch({ 'package.json': '{}', 'src/index.js': "await fetch('https://a.test/');\n".repeat(size) });
    return provenanceOf(await analyse({ root, contexts: ['server'] }))?.world.steps.byKind.get('stakes') ?? NaN;
  };
  expect((await steps(400)) / (await steps(100))).toBeLessThan(5);
});
