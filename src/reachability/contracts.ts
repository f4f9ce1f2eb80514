/** Decides whether all supertypes of a class are declared in the project. If so, no library calls its methods through them. */
import type { ClassFacts, FileFacts, TypeFacts, ValueId } from '../extract/index.ts';
import type { LinkedProgram } from './input.ts';

/** Library types that do not matter: interfaces named after their one hook (`OnModuleInit`), and `EventEmitter`. */
const HOOK_ONLY_SUPERTYPE = /^(?:(?:On|Before|After)[A-Z]\w*|EventEmitter)$/;

/** The limit on levels of inheritance and re-exports. */
const MAX_DEPTH = 5;

export function hasOnlyProjectSupertypes(
  program: LinkedProgram,
  path: string,
  { extends: parent, implements: contracts }: Pick<ClassFacts, 'extends' | 'implements'>,
  depth = 0,
): boolean {
  const facts = program.sources.file(path)?.facts;
  if (facts === undefined || depth > MAX_DEPTH) return false;
  return (
    (parent === undefined || isProjectType(program, path, facts, parent, undefined, depth)) &&
    areProjectTypes(program, path, facts, contracts, depth)
  );
}

function areProjectTypes(program: LinkedProgram, path: string, facts: FileFacts, types: readonly TypeFacts[], depth: number): boolean {
  return types.every(
    (type) => type.references.length > 0 && type.references.every((id) => isProjectType(program, path, facts, id, type, depth)),
  );
}

function isProjectType(
  program: LinkedProgram,
  path: string,
  facts: FileFacts,
  id: ValueId,
  type: TypeFacts | undefined,
  depth: number,
): boolean {
  const value = facts.values[id];
  if (value?.kind === 'import') {
    if (HOOK_ONLY_SUPERTYPE.test(value.name)) return true;
    const resolution = program.binder.resolve(path, value.specifier);
    return resolution.kind === 'file' && declaresProjectType(program, resolution.path, value.name, depth);
  }
  const name = value?.kind === 'class' ? facts.classes[value.class]?.name : type?.text.replace(/<.*/s, '');
  return name !== undefined && declaresProjectType(program, path, name, depth);
}

/** Looks the name up in this file and through its re-exports. A type alias is treated as a library type. */
function declaresProjectType(program: LinkedProgram, path: string, name: string, depth: number): boolean {
  const facts = program.sources.file(path)?.facts;
  const contract = facts?.interfaces.find((declared) => declared.name === name);
  if (facts && contract) return depth < MAX_DEPTH && areProjectTypes(program, path, facts, contract.extends, depth + 1);
  const base = facts?.classes.find((declared) => declared.name === name);
  if (base !== undefined) return base.decorators.length === 0 && hasOnlyProjectSupertypes(program, path, base, depth + 1);
  return (
    depth < MAX_DEPTH && reExportSources(program, path, name).some((next) => declaresProjectType(program, next.path, next.name, depth + 1))
  );
}

/** The files from which this file may re-export the name. */
function reExportSources(program: LinkedProgram, path: string, name: string): readonly { readonly path: string; readonly name: string }[] {
  return (program.sources.file(path)?.facts.exports ?? []).flatMap((exported) => {
    if (exported.kind !== 'star' && (exported.kind !== 're-export' || exported.name !== name)) return [];
    const resolution = program.binder.resolve(path, exported.specifier);
    return resolution.kind === 'file' ? [{ path: resolution.path, name: exported.kind === 'star' ? name : exported.from }] : [];
  });
}
