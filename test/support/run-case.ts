import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { oneForEachCause } from '../../rules/shared/core/one-cause.ts';
import { rules } from '../../rules/registry.ts';
import type { Finding, Hotspot, Judgement } from '../../rules/shared/core/finding.ts';
import { analyse } from '../../src/engine/analyse.ts';
import type { AnalysisOptions } from '../../src/engine/result.ts';
import type { Case } from './cases.ts';
import { rulesOf } from './compare.ts';

const EVERY_CONTEXT = ['server', 'browser', 'test', 'tooling', 'generated'] as const;

export interface Judged {
  readonly judgements: readonly Judgement[];
  /** Those that break, each cause once. */
  readonly findings: readonly Judgement[];
  readonly hotspots: readonly Hotspot[];
  /** The findings when the rules judge the same sites with further options. */
  readonly findingsWith: (options: object) => readonly Judgement[];
}

/** Runs the engine over a case in a directory of its own, and lets the rules that it speaks of judge. */
export async function runCase(fixture: Pick<Case, 'rule' | 'files' | 'marks' | 'options'>, withHotspots = false): Promise<Judged> {
  return inDirectory(fixture.files, async (root) => {
    const asked = withHotspots ? { hotspots: true, rules: rules.map(({ id }) => id) } : { rules: [] };
    const { sites, warnings, hotspots = [] } = await analyse({ root, contexts: EVERY_CONTEXT, ...asked });
    if (warnings.length > 0) throw new Error(warnings.map(({ path: of, message }) => `${of}: ${message}`).join('\n'));
    const chosen = rules.filter(({ id }) => rulesOf(fixture).includes(id));
    const judgeWith = (options: object) =>
      chosen.flatMap((rule) =>
        sites.flatMap((some) => rule.judgeSites(some, { ...(rule.id === fixture.rule && fixture.options), ...options })),
      );
    const judgements = judgeWith({});
    return { judgements, findings: oneForEachCause(judgements), hotspots, findingsWith: (options) => oneForEachCause(judgeWith(options)) };
  });
}

/** The findings that a user gets with these options. */
export function findingsOf(files: Case['files'], options: Partial<AnalysisOptions>): Promise<readonly Finding[]> {
  return inDirectory(files, async (root) => (await analyse({ root, contexts: EVERY_CONTEXT, ...options })).findings);
}

export async function inDirectory<T>(files: Case['files'], run: (root: string) => Promise<T>): Promise<T> {
  const root = mkdtempSync(path.join(tmpdir(), 'fallacies-case-'));
  try {
    for (const [name, text] of files) {
      const place = path.join(root, name);
      mkdirSync(path.dirname(place), { recursive: true });
      writeFileSync(place, text);
    }
    return await run(root);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
