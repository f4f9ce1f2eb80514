/** Where a namespace or an object is used other than by a named member, which may reach any of its members. */
import { forwardSlice, search } from '../../link/dataflow/index.ts';
import { isAmong, type FileUnit, type Use, type ValueId } from '../../link/ir/index.ts';
import { moduleValue, type Program } from '../../link/values/index.ts';
import { isAssignedToMember } from '../deadlines/index.ts';

/** `kept`: it is stored for other code to read, so its uses are not all in the file's index. */
export type WholeUse = Use | 'kept';

export function wholeUsesOf(program: Program, unit: FileUnit, id: ValueId): readonly WholeUse[] {
  const { ids, ends } = forwardSlice(program, unit, id, { edges: ['same'] });
  const isNamed = (use: Use): boolean => use.as === 'object' && typeof use.property === 'string' && use.property !== 'then';
  const isKept =
    unit.facts.classes.some(({ fields }) => fields.some(({ initialiser }) => isAmong(initialiser, ids))) ||
    [...ids].some((one) => isAssignedToMember(unit, one));
  return [...ends.filter((use) => use.as !== 'test' && !isNamed(use)), ...(isKept ? ['kept' as const] : [])];
}

/** Each whole use of a namespace in a file, once for each file whose exports that namespace has. */
export function namespaceUsesIn(program: Program, unit: FileUnit): readonly { readonly of: string; readonly use: WholeUse }[] {
  const { values, exports } = unit.facts;
  const imported = values.flatMap((value, id) => {
    if (value.kind !== 'module' && !(value.kind === 'import' && value.name === '*')) return [];
    const isExported = exports.some((one) => 'value' in one && one.value === id);
    return { specifier: value.specifier, uses: [...wholeUsesOf(program, unit, id), ...(isExported ? ['kept' as const] : [])] };
  });
  const passedOn = exports.flatMap((one) =>
    one.kind === 're-export' && one.from === '*' ? { specifier: one.specifier, uses: ['kept' as const] } : [],
  );
  return [...imported, ...passedOn]
    .filter(({ uses }) => uses.length > 0)
    .flatMap(({ specifier, uses }) => filesBehind(program, unit, specifier).flatMap(({ path }) => uses.map((use) => ({ of: path, use }))));
}

/** The imported file, and those that it exports from. */
function filesBehind(program: Program, unit: FileUnit, specifier: string): readonly FileUnit[] {
  const resolved = (from: FileUnit, wanted: string): readonly FileUnit[] => {
    const module = moduleValue(program, from, wanted);
    const found = module.is === 'namespace' ? program.unit(module.path) : undefined;
    return found === undefined ? [] : [found];
  };
  const next = (file: FileUnit): readonly FileUnit[] =>
    file.facts.exports.flatMap((one) => ('specifier' in one ? resolved(file, one.specifier) : []));
  return [...search(resolved(unit, specifier), { next, order: 'breadth-first' }).visited];
}
