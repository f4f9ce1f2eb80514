/** Removes findings in unused application code, whose faults cannot occur. */
import type { Judgement } from '../../rules/finding.ts';
import { declarationsAround } from './declarations.ts';
import type { FileJudgements, LinkedProgram } from './input.ts';
import type { Modules } from './modules.ts';
import { Reachability } from './reached.ts';

/** A smaller repository is probably new, and its unused code is about to be used. */
const MIN_FILES = 100;

/** Turns `breaks` verdicts in unused code into `unknown`, and records the original judgements. */
export function pruneUnused<File extends FileJudgements>(
  judged: readonly File[],
  program: LinkedProgram,
  modules: Modules,
): readonly File[] {
  if (modules.count < MIN_FILES) return judged;
  const reachability = new Reachability(program, modules);
  return judged.map((file) => {
    const reasons = new Map(
      file.judgements.flatMap((judgement) => {
        if (judgement.verdict !== 'breaks') return [];
        const reason = program.faults.contain(file.path, 'the search for unused code', () =>
          whyUnused(judgement, program, modules, reachability),
        );
        return reason === undefined ? [] : [[judgement, reason] as const];
      }),
    );
    if (reasons.size === 0) return file;
    const pruned = [...reasons.keys()];
    return {
      ...file,
      pruned,
      judgements: file.judgements.map((judgement) => asUnknown(judgement, reasons.get(judgement))),
      unused: pruned.map(({ location }) => location),
    };
  });
}

function asUnknown(judgement: Judgement, reason: string | undefined): Judgement {
  if (reason === undefined) return judgement;
  const { rule, location } = judgement;
  return { rule, verdict: 'unknown', location, related: [], reason, seen: 'importer-exempts' };
}

function whyUnused(
  { location: { path, start } }: Judgement,
  program: LinkedProgram,
  modules: Modules,
  reachability: Reachability,
): string | undefined {
  const file = program.sources.file(path);
  if (file === undefined) return undefined;
  if (reachability.isFileUnused(path)) return 'nothing here imports this file';
  if (reachability.isInDemo(path, start.offset)) return 'it runs only when this file is started manually';
  const declaration = declarationsAround(program, modules, path, start.offset).find((candidate) => !reachability.isReached(candidate));
  return declaration === undefined ? undefined : `no reachable code uses ${declaration.name}`;
}
