/** Runs one build's command line on one repository. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Finding, Hotspot } from '../../rules/shared/core/finding.ts';
import type { InputWarning } from '../../src/engine/result.ts';
import { measure } from '../speed/measure.ts';
import { scratch } from '../speed/scratch.ts';

export interface Outcome {
  readonly findings: readonly Finding[];
  readonly hotspots: readonly Hotspot[];
  /** The internal faults, what else makes the run incomplete, or why the process gave no report. */
  readonly faults: readonly string[];
  /** Absent if the process gave no report. */
  readonly cpuSeconds?: number;
}

interface Report {
  readonly findings?: readonly Finding[];
  readonly hotspots?: readonly Hotspot[];
  readonly warnings?: readonly InputWarning[];
  readonly summary?: { readonly incomplete?: { readonly paths: readonly string[] }; readonly nothingJudged?: string };
  readonly looked?: { readonly warnings?: readonly InputWarning[] };
}

const CAP_SECONDS = 900;

const FLAGS = { check: ['--show', 'hotspots', '--fail-on', 'never', '--no-baseline'], review: [] } as const;

/** A process that fails is an outcome too, so that it does not cost the results of the other repositories. */
export async function outcomeOf(checkout: string, command: keyof typeof FLAGS, root: string): Promise<Outcome> {
  const folder = mkdtempSync(path.join(scratch, 'run-'));
  const file = path.join(folder, 'report.json');
  const args = [path.resolve(checkout, 'dist/cli.js'), command, ...FLAGS[command], '--no-cache', '--format', 'json', '--output', file];
  const contestant = { id: command, title: command, args, accepted: [0], cache: folder, counts: false };
  try {
    const { cpuSeconds } = await measure(contestant, root, folder, CAP_SECONDS);
    const { findings = [], hotspots = [], warnings, looked, summary } = JSON.parse(readFileSync(file, 'utf8')) as Report;
    const unchecked = summary?.incomplete?.paths;
    const causes = (warnings ?? looked?.warnings ?? []).filter((warning) => warning.internal ?? unchecked?.includes(warning.path));
    const faults = causes.map((warning) => `${command}: ${warning.path}: ${warning.message}`);
    if (unchecked?.length === 0) faults.push(`${command}: no file was judged: ${summary?.nothingJudged ?? ''}`);
    return { findings, hotspots, faults, cpuSeconds };
  } catch (error) {
    return { findings: [], hotspots: [], faults: [error instanceof Error ? error.message : String(error)] };
  } finally {
    rmSync(folder, { recursive: true });
  }
}
