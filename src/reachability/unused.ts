/** Removes findings in unused application code, whose faults cannot occur. */
import type { Judgement } from '../../rules/shared/core/finding.ts';
import { lineOf } from '../extract/index.ts';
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
          whyUnused(judgement.location.path, judgement.location.start.offset, program, modules, reachability),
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

export interface UnusedCode {
  /** The first line that the reason applies to. */
  readonly line: number;
  readonly reason: string;
}

/** The unused parts of one file, with or without findings. Undefined where no search is made: in a small repository. */
export function unusedCodeIn(path: string, program: LinkedProgram, modules: Modules): readonly UnusedCode[] | undefined {
  const facts = program.sources.file(path)?.facts;
  if (modules.count < MIN_FILES || facts === undefined) return undefined;
  const reachability = new Reachability(program, modules);
  const lines = new Map<string, number>();
  for (const offset of facts.functions.map(({ span }) => span[0]).sort((a, b) => a - b)) {
    const reason = whyUnused(path, offset, program, modules, reachability);
    if (reason !== undefined && !lines.has(reason)) lines.set(reason, lineOf(facts.lineStarts, offset) + 1);
  }
  return [...lines].map(([reason, line]) => ({ line, reason }));
}

function asUnknown(judgement: Judgement, reason: string | undefined): Judgement {
  if (reason === undefined) return judgement;
  const { rule, location } = judgement;
  return { rule, verdict: 'unknown', location, related: [], reason, seen: 'importer-exempts' };
}

function whyUnused(path: string, offset: number, program: LinkedProgram, modules: Modules, reachability: Reachability): string | undefined {
  const file = program.sources.file(path);
  if (file === undefined) return undefined;
  if (reachability.isFileUnused(path))
    return modules.importersOf(path).length === 0 ? 'nothing here imports this file' : 'only unused files import this file';
  if (reachability.isInDemo(path, offset)) return 'it runs only when this file is started manually';
  const declaration = declarationsAround(program, modules, path, offset).find((candidate) => !reachability.isReached(candidate));
  return declaration === undefined ? undefined : `no reachable code uses ${declaration.name}`;
}
