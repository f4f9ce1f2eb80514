/** Resolves imports and exports across files and packages. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import type { ExportFacts, Value } from '../../extract/file-facts.ts';
import { append } from '../ir/group-by.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import { type Ref, choose, possibleValuesOf, unknown, type Abstract, type LibraryValue } from './abstract.ts';
import { invocationOperations, memberOf } from './catalog-index.ts';
import { underAlias } from './installed-name.ts';
import { nodeConfigSetting } from './node-config.ts';
import type { Program } from './program.ts';

type External = Extract<Abstract, { is: 'external' }>;

export function importedValue(program: Program, unit: FileUnit, specifier: string, name: string): Abstract {
  const found = moduleValue(program, unit, specifier);
  if (name === '*') return found;
  const configured = exportFromSettings(program, unit.path, specifier, [name]);
  if (configured !== undefined) return overlay(configured, undeclaredExport(program, found, name));
  if (found.is === 'namespace') return namespaceExport(program, found.path, name);
  if (found.is === 'external') return externalMember(program, found, name);
  return found.is === 'unknown' ? (generatedExport(program, unit, specifier, name) ?? found) : found;
}

/** An export as its source or the catalog has it, whatever the settings say about its module. */
export function undeclaredExport(program: Program, module: Abstract, name: string): Abstract | undefined {
  if (module.is === 'external') return undeclaredInPackage(program, module, [...module.path, name]);
  const unit = module.is === 'namespace' ? program.unit(module.path) : undefined;
  return unit && writtenExport(program, unit, name, new Set([unit.path]));
}

function undeclaredInPackage(program: Program, value: External, path: readonly string[]): Abstract {
  return fromCatalog(program, value, path) ?? { ...value, path, isUndeclared: true };
}

/** Lays the settings over an export. A known class stays itself if only its methods are declared: see declared-callee.ts. */
function overlay(configured: Abstract, undeclared: Abstract | undefined): Abstract {
  if (configured.is !== 'library' || undeclared === undefined) return configured;
  const isClass =
    undeclared.is === 'class' ||
    (undeclared.is === 'library' &&
      undeclared.library.declared === undefined &&
      invocationOperations(undeclared.library, undeclared.kind, true).length > 0);
  const hasOwnEntry = configured.library.declared?.some((path) => path.join('.') === configured.kind) === true;
  return isClass && !hasOwnEntry ? undeclared : { ...configured, undeclared };
}

/** Resolves an import from a missing module that a library's code generator would write, such as a generated database client. */
function generatedExport(program: Program, { path }: FileUnit, specifier: string, name: string): Abstract | undefined {
  const from = program.catalog.generatorOf(name);
  if (from === undefined || program.binder.resolve(path, specifier).kind !== 'unresolved') return undefined;
  return externalMember(program, { is: 'external', package: from, path: [], from: path }, name);
}

export function moduleValue(program: Program, unit: FileUnit, specifier: string): Abstract {
  const resolution = program.binder.resolve(unit.path, specifier);
  switch (resolution.kind) {
    case 'file':
      return { is: 'namespace', path: resolution.path };
    case 'package':
      return {
        is: 'external',
        package: resolution.name,
        path: resolution.subpath === '' ? [] : [resolution.subpath],
        from: unit.path,
        ...(resolution.alias !== undefined && { alias: resolution.alias }),
      };
    case 'asset':
      return unknown(`${specifier} is not code`);
    case 'unresolved':
      return unknown(`${specifier} was not found`);
  }
}

// ------------------------------------------------------------------------------------------------ project modules

/** Evaluates `require(specifier)`. After `module.exports = client`, the result is that client or function, as for a default import. */
export function requiredValue(program: Program, unit: FileUnit, { specifier, span }: Extract<Value, { kind: 'module' }>): Abstract {
  const module = moduleValue(program, unit, specifier);
  if (module.is !== 'namespace') return module;
  // The namespace is kept if `module.exports.extra = …` or the user's settings add members, which the exported value would lack.
  const exports = program.unit(module.path)?.facts.exports ?? [];
  if (exports.some(({ kind }) => kind !== 'module') || librariesFromSettings(program, module.path, module.path).length > 0) return module;
  if (unit.facts.imports.some((one) => one.kind === 'dynamic' && one.span[0] === span[0])) return module;
  const whole = moduleExportsValue(program, module.path);
  return whole !== undefined && possibleValuesOf(whole).some(isClientOrFunction) ? whole : module;
}

function isClientOrFunction(value: Abstract): boolean {
  return value.is === 'unknown' ? value.made !== undefined : ['library', 'operation', 'function'].includes(value.is);
}

export function namespaceExport(program: Program, path: string, name: string): Abstract {
  return findExport(program, path, name, new Set()) ?? unknown(`${path} exports no ${name}`);
}

function findExport(program: Program, path: string, name: string, seen: Set<string>): Abstract | undefined {
  const unit = program.unit(path);
  if (unit === undefined || seen.has(path)) return undefined;
  seen.add(path);
  const configured = exportFromSettings(program, path, path, [name]);
  const written = writtenExport(program, unit, name, seen);
  return configured === undefined ? written : overlay(configured, written);
}

function writtenExport(program: Program, unit: FileUnit, name: string, seen: Set<string>): Abstract | undefined {
  const named = exportsByName(unit).get(name) ?? [];
  const values = named.map((one) => namedExport(program, unit, one, seen)).filter((value) => value !== undefined);
  if (values.length > 0) return choose(values);
  return starExport(program, unit, name, seen) ?? commonJsExport(program, unit, name);
}

const exportsByName = defineLocalQuery(({ facts }: FileUnit): ReadonlyMap<string, readonly ExportFacts[]> => {
  const index = new Map<string, ExportFacts[]>();
  for (const one of facts.exports) if (one.kind !== 'star' && one.kind !== 'module') append(index, one.name, one);
  return index;
});

function namedExport(program: Program, unit: FileUnit, one: ExportFacts, seen: Set<string>): Abstract | undefined {
  if (one.kind === 'value') return program.evaluate({ unit, id: one.value });
  if (one.kind === 'type') return { is: 'interface', unit, name: one.name };
  if (one.kind !== 're-export') return undefined;
  const target = moduleValue(program, unit, one.specifier);
  if (one.from === '*') return target;
  return target.is === 'namespace'
    ? findExport(program, target.path, one.from, seen)
    : importedValue(program, unit, one.specifier, one.from);
}

function starExport(program: Program, unit: FileUnit, name: string, seen: Set<string>): Abstract | undefined {
  if (name === 'default') return undefined;
  for (const one of unit.facts.exports) {
    if (one.kind !== 'star') continue;
    const target = moduleValue(program, unit, one.specifier);
    const found =
      target.is === 'namespace'
        ? findExport(program, target.path, name, seen)
        : target.is === 'external'
          ? cataloguedExport(program, target, name)
          : generatedExport(program, unit, one.specifier, name);
    if (found !== undefined) return found;
  }
  return undefined;
}

function cataloguedExport(program: Program, target: External, name: string): Abstract | undefined {
  const value = externalMember(program, target, name);
  return value.is === 'external' ? undefined : value;
}

/** Resolves a default or named import from a module that assigns `module.exports = …`. */
function commonJsExport(program: Program, unit: FileUnit, name: string): Abstract | undefined {
  const whole = unit.facts.exports.find((one) => one.kind === 'module');
  if (whole?.kind !== 'module') return undefined;
  const value = program.evaluate({ unit, id: whole.value });
  return name === 'default' ? value : program.property(value, name);
}

/** The value that a project module assigns to `module.exports`. Undefined if there is no such assignment. */
export function moduleExportsValue(program: Program, path: string): Abstract | undefined {
  const unit = program.unit(path);
  const whole = unit?.facts.exports.find((one) => one.kind === 'module');
  if (unit === undefined || whole?.kind !== 'module') return undefined;
  return program.evaluate({ unit, id: whole.value });
}

// ------------------------------------------------------------------------------------------------ packages

export function externalMember(program: Program, value: External, name: string): Abstract {
  const path = [...value.path, name];
  const setting =
    value.package === 'config' ? nodeConfigSetting(program, value.from, path.slice(path[0] === 'default' ? 1 : 0)) : undefined;
  return libraryExport(program, value, path) ?? setting ?? generatedPackageExport(program, value, name) ?? { ...value, path };
}

/** `PrismaClient` of `@prisma/client-archive`: a package that no manifest lists is one that the generator writes into `node_modules`. */
function generatedPackageExport(program: Program, value: External, name: string): Abstract | undefined {
  const generator = program.catalog.generatorOf(name);
  if (generator === undefined || program.catalog.knowsPackage(value.package)) return undefined;
  const isDeclared = program.binder.packageVersion(value.from, value.alias ?? value.package) !== undefined;
  return isDeclared ? undefined : fromCatalog(program, { is: 'external', package: generator, path: [], from: value.from }, [name]);
}

/** The module itself, used as a function or class: `require('axios')(…)`, `new (require('ioredis'))()`. */
export function packageAsValue(program: Program, value: External): Abstract {
  return libraryExport(program, value, value.path) ?? value;
}

function libraryExport(program: Program, value: External, path: readonly string[]): Abstract | undefined {
  const configured = value.isUndeclared ? undefined : exportFromSettings(program, value.from, value.package, path);
  return configured === undefined ? fromCatalog(program, value, path) : overlay(configured, undeclaredInPackage(program, value, path));
}

function fromCatalog(program: Program, value: External, path: readonly string[]): Abstract | undefined {
  const { library: find } = program.catalog;
  for (const library of find(
    value.package,
    program.catalog.knowsPackage(value.package) ? program.binder.packageVersion(value.from, value.alias ?? value.package) : undefined,
  )) {
    const found = fromExports(underAlias(program, library, value.alias), path);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Resolves an export that is described in the user's settings.
 * Settings refer to a package by its name, and to a project file by its path, with or without the extension.
 */
function exportFromSettings(program: Program, from: string, module: string, path: readonly string[]): Abstract | undefined {
  for (const library of librariesFromSettings(program, from, module)) {
    const subpath = SCOPED_SUBPATH.exec(module)?.[2];
    const found = fromExports(library, subpath === undefined ? path : [`/${subpath}`, ...path]);
    if (found !== undefined) return found;
  }
  return undefined;
}

const SCOPED_SUBPATH = /^(@[^/]+\/[^/]+)\/(.+)$/;

function librariesFromSettings(program: Program, from: string, module: string): readonly LibraryFacts[] {
  const libraries = program.own?.(from) ?? [];
  if (libraries.length === 0) return libraries;
  const name = SCOPED_SUBPATH.exec(module)?.[1] ?? module;
  const plain = name.replace(/\.[cm]?[jt]sx?$/, '');
  const names = new Set([name, plain, plain.replace(/\/index$/, '')]);
  return libraries.filter(({ packages }) => packages.some((one) => names.has(one)));
}

function fromExports(library: LibraryFacts, path: readonly string[]): Abstract | undefined {
  const [first = '', ...names] = path;
  if (!first.startsWith('/')) return fromModule(library, '', path);
  for (const subpath of subpathsFor(library, first)) {
    const found = fromModule(library, `${subpath}#`, names);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The subpath itself, followed by the catalog's wildcard subpaths that match it, such as `/clients/*`. */
function subpathsFor({ exports }: LibraryFacts, subpath: string): readonly string[] {
  const withStar = Object.keys(exports).flatMap((key) => /^(\/[^#*]*\*[^#]*)#/.exec(key)?.[1] ?? []);
  return [subpath, ...new Set(withStar.filter((pattern) => pattern !== subpath && matches(subpath, pattern)))];
}

function fromModule(library: LibraryFacts, subpath: string, names: readonly string[]): Abstract | undefined {
  const exact = library.exports[subpath + (names.length === 0 ? '.' : names.join('.'))] ?? exportByPattern(library, subpath, names);
  if (exact !== undefined) return exportedKind(library, exact);
  const whole = kindAt(library, `${subpath}.`);
  if (names[0] === 'default')
    return whole === undefined ? defaultMemberAsNamedExport(library, subpath, names.slice(1)) : memberPath(whole, names.slice(1));
  return memberPath(whole ?? kindAt(library, `${subpath}default`), names);
}

/** If the catalog has no entry for the module itself, members of the default export resolve as named exports. */
function defaultMemberAsNamedExport(library: LibraryFacts, subpath: string, names: readonly string[]): Abstract | undefined {
  return names.length === 0 ? undefined : fromModule(library, subpath, names);
}

function exportByPattern(library: LibraryFacts, subpath: string, names: readonly string[]): string | undefined {
  const [name] = names;
  if (names.length !== 1 || name === undefined || name === 'default') return undefined;
  const pattern = patternsOf(library).find((key) => key.startsWith(subpath) && matches(name, key.slice(subpath.length)));
  return pattern === undefined ? undefined : library.exports[pattern];
}

/** The export names that contain a wildcard, longest first. */
const patternsOf = defineLocalQuery((library: LibraryFacts): readonly string[] =>
  Object.keys(library.exports)
    .filter((key) => key.includes('*'))
    .sort((a, b) => b.length - a.length || (a < b ? -1 : 1)),
);

function matches(name: string, pattern: string): boolean {
  const [before = '', after = ''] = pattern.split('*');
  return name.length >= before.length + after.length && name.startsWith(before) && name.endsWith(after);
}

function kindAt(library: LibraryFacts, key: string): LibraryValue | undefined {
  const kind = library.exports[key];
  return kind === undefined ? undefined : exportedKind(library, kind);
}

function exportedKind(library: LibraryFacts, kind: string): LibraryValue {
  const global = library.kinds[kind]?.standsFor;
  return { is: 'library', library, kind, injected: false, ...(global !== undefined && { global }) };
}

function memberPath(value: LibraryValue | undefined, names: readonly string[]): Abstract | undefined {
  let current: LibraryValue | undefined = value;
  for (const [index, name] of names.entries()) {
    if (current === undefined) return undefined;
    const found = memberOf(current.library, current.kind, name);
    if (found === undefined) return undefined;
    if (!('kind' in found))
      return index === names.length - 1 ? { is: 'operation', library: current.library, operations: found, name, on: current } : undefined;
    current = { ...current, kind: found.kind, from: current };
  }
  return current;
}

export function globalValue(program: Program, name: string): Abstract {
  const known = program.catalog.global(name);
  if (known !== undefined) return { is: 'library', library: known.library, kind: known.kind, injected: false, global: name };
  if (name === 'undefined') return { is: 'undefined' };
  if (name === 'Infinity' || name === 'NaN') return { is: 'constant', value: Number(name) };
  return { is: 'global', name, path: [] };
}

/** The expression behind an import, if the imported file of the project exports it itself. */
export function importedExpression(program: Program, ref: Ref): Ref | undefined {
  const value = ref.unit.value(ref.id);
  if (value?.kind !== 'import') return undefined;
  const module = moduleValue(program, ref.unit, value.specifier);
  const unit = module.is === 'namespace' ? program.unit(module.path) : undefined;
  const found = unit?.facts.exports.find((one) => one.kind === 'value' && one.name === value.name);
  return unit && found?.kind === 'value' ? { unit, id: found.value } : undefined;
}
