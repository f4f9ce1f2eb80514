/** Which modules load which, and the order in which their top-level code runs. */
import type { ImportFacts } from '../../extract/file-facts.ts';
import { contains } from '../ir/span.ts';
import { append } from '../ir/group-by.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import type { Program } from '../values/program.ts';
import { allUnits } from './callers.ts';

/** A position in the top-level code of a module. */
export interface LoadPoint {
  readonly unit: FileUnit;
  readonly offset: number;
}

interface Load {
  readonly target: FileUnit;
  /** Where the importer waits for the target. Undefined inside a function, which may run at any time. */
  readonly offset: number | undefined;
  readonly isElidable: boolean;
}

/** Static imports run before the first statement. */
const HOISTED = -1;

const loadsOf = defineQuery((program: Program, unit: FileUnit): readonly Load[] =>
  unit.facts.imports
    .flatMap((entry) => {
      const resolved = entry.typeOnly ? undefined : program.binder.resolve(unit.path, entry.specifier);
      const target = resolved?.kind === 'file' ? program.unit(resolved.path) : undefined;
      return target === undefined
        ? []
        : [{ target, offset: offsetOf(unit, entry), written: entry.span[0], isElidable: entry.elidable === true }];
    })
    .sort((a, b) => (a.offset ?? a.written) - (b.offset ?? b.written) || a.written - b.written),
);

function offsetOf({ facts }: FileUnit, { kind, span }: ImportFacts): number | undefined {
  if (kind === 'import' || kind === 're-export') return HOISTED;
  return facts.functions.some((fn) => fn.kind !== 'module' && contains(fn.span, span)) ? undefined : span[0];
}

const importersIn = defineQuery((program: Program): ReadonlyMap<FileUnit, readonly FileUnit[]> => {
  const importers = new Map<FileUnit, FileUnit[]>();
  for (const unit of allUnits(program)) for (const { target } of loadsOf(program, unit)) append(importers, target, unit);
  return importers;
});

/** The module and all that import it, directly or transitively. It reads the whole program. */
export const loadersOf = defineQuery((program: Program, unit: FileUnit): readonly FileUnit[] => {
  const loaders = new Set([unit]);
  for (const loader of loaders) for (const importer of importersIn(program).get(loader) ?? []) loaders.add(importer);
  return [...loaders];
});

/** The modules that share an importer with this one, and so can run in the same process. */
export const loadedWith = defineQuery((program: Program, unit: FileUnit): ReadonlySet<FileUnit> => {
  const loaded = new Set(loadersOf(program, unit));
  for (const loader of loaded) for (const { target } of loadsOf(program, loader)) loaded.add(target);
  return loaded;
});

/**
 * Whether `first` runs before `second`, for each entry module that loads both at start-up. An entry is a module without importers.
 * Compiler options decide whether an import that is used only as a type loads its module, so both orders are given.
 */
export function runsBefore(program: Program, first: LoadPoint, second: LoadPoint): readonly boolean[] {
  if (first.unit === second.unit) return [first.offset < second.offset];
  return loadersOf(program, second.unit)
    .filter((loader) => !importersIn(program).has(loader))
    .flatMap((entry) => {
      const [preserved, elided = false] = [false, true].map((elides) => {
        const segments = segmentsFrom(program, entry, elides);
        const [a, b] = [first, second].map(({ unit, offset }) => segments.get(unit)?.findLast(({ start }) => start <= offset)?.rank);
        return a === undefined || b === undefined ? undefined : a < b;
      });
      return preserved === undefined ? [] : [preserved, elided];
    });
}

/** The top-level code from `start` to the module's next import, and its place in the order of execution. */
interface Segment {
  readonly start: number;
  readonly rank: number;
}

const segmentsFrom = defineQuery(
  (program: Program, entry: FileUnit, elides: boolean): ReadonlyMap<FileUnit, readonly Segment[]> => {
    const segments = new Map<FileUnit, Segment[]>();
    const stack = [{ unit: entry, start: HOISTED, next: 0 }];
    for (let rank = 0, top = stack.pop(); top !== undefined; rank++, top = stack.pop()) {
      const { unit, start, next } = top;
      append(segments, unit, { start, rank });
      const load = loadsOf(program, unit)[next];
      if (load === undefined) continue;
      stack.push({ unit, start: load.offset ?? start, next: next + 1 });
      if (elides && load.isElidable) continue;
      if (load.offset !== undefined && !segments.has(load.target)) stack.push({ unit: load.target, start: HOISTED, next: 0 });
    }
    return segments;
  },
  { variant: (_program, _entry, elides) => elides },
);
