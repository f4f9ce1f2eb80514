/** Counts the query steps of the generated service. Unlike time, the count does not depend on the machine or its load. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { analyse } from '../../src/engine/analyse.ts';
import { provenanceOf } from '../../src/engine/provenance.ts';
import type { Analysis } from '../../src/engine/result.ts';
import type { StepCount } from './record.ts';
import { writeService } from './service.ts';

/** Runs every rule, the ranking and the search for hotspots, without a cache. */
export async function countSteps(): Promise<{ count: StepCount; analysis: Analysis }> {
  const root = mkdtempSync(path.join(tmpdir(), 'fallacies-steps-'));
  try {
    writeService(root);
    const analysis = await analyse({ root, contexts: ['server'], preset: 'all', hotspots: true });
    const [warning] = analysis.warnings;
    if (warning !== undefined) throw new Error(`The generated service was not fully analysed. ${warning.path}: ${warning.message}`);
    return { count: stepsOf(analysis), analysis };
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

function stepsOf(analysis: Analysis): StepCount {
  const steps = provenanceOf(analysis)?.world.steps;
  if (steps === undefined) throw new Error('The analysis has no linked program.');
  const searches = [...steps.byKind].sort(([a], [b]) => a.localeCompare(b, 'en'));
  return { total: steps.total, bySearch: Object.fromEntries(searches) };
}
