/** Classes that extend a class or implement an interface; a closed world is needed to know them. */
import type { ClassFacts, ClassId, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { limits } from '../query/limits.ts';
import { defineLocalQuery, defineQuery } from '../query/query.ts';
import type { InstanceValue } from './abstract.ts';
import { instanceOf } from './instances.ts';
import { filesMentioning, filesNaming } from './mentions.ts';
import type { Program } from './program.ts';
import { localName, typeAt } from './typed.ts';

const HERITAGE = /^(?=[^]*\bclass\b)(?=[^]*\b(?:extends|implements)\b)/;
/** Excludes `import type`, and `type` as a key or a variable. */
const TYPE_DECLARATION = /\binterface\b|(?<!\bimport )\btype\b(?![:.,;)?(])/;

/** An instance of each concrete class that extends or implements this class. Empty in an open world, or if a limit ends the search. */
export function implementations(program: Program, unit: FileUnit, classValue: ValueId): readonly InstanceValue[] {
  const facts = unit.facts.classes.find((one) => one.value === classValue);
  return facts?.name === undefined ? [] : implementationsByName(program, unit, facts.name);
}

/** Not kept: within another question the answer may come short. */
export function implementationsByName(program: Program, unit: FileUnit, name: string): readonly InstanceValue[] {
  if (program.files === undefined) return [];
  const types = withSubinterfaces(program, { unit, name });
  if (!types.some((type) => mayHaveHeirs(program, type))) return [];
  const heirs = heirsByName(program, filesMentioning(program, HERITAGE));
  const found = new Set(types.flatMap((one) => heirsOf(program, heirs, one.unit, one.name)));
  // The heirs of those are others of their kind: a base class often has nothing but errors for its methods.
  for (const heir of found) {
    const own = heir.unit.facts.classes[heir.class]?.name;
    if (own === undefined) continue;
    if (found.size > limits.values.implementations) {
      // A partial list would pass for all implementations; none leaves the call unresolved.
      if (heirs.has(own)) return [];
      continue;
    }
    for (const next of heirsOf(program, heirs, heir.unit, own)) found.add(next);
  }
  const made = [...found].filter((heir) => heir.unit.facts.classes[heir.class]?.abstract !== true).sort((a, b) => a.order - b.order);
  return [...new Set(made.map((heir) => instanceOf(program, heir.unit, heir.class)))];
}

/** Most interfaces describe data. To see that no class has one as its parent, the files that name it or implement anything suffice. */
function mayHaveHeirs(program: Program, type: Declared): boolean {
  if (isClass(type)) return true;
  const searched = [filesNamingType(program, type), ...(isLocalType(type) ? [] : [filesMentioning(program, 'implements')])];
  return searched.some(
    (files) => files === program.files || heirsOf(program, heirsByName(program, files), type.unit, type.name).length > 0,
  );
}

/** The files of a closed world that can refer to the type by its own name. */
export function filesNamingType(program: Program, type: Declared): readonly string[] {
  return program.files !== undefined && isLocalType(type) ? ownFile(type.unit) : filesNaming(program, type.name);
}

/** No other file can name an interface that is not exported. A declaration file exports all of its own. */
function isLocalType(type: Declared): boolean {
  const { path, facts } = type.unit;
  return !isClass(type) && !/\.d\.[cm]?ts$/.test(path) && !facts.exports.some((one) => 'name' in one && one.name === type.name);
}

const ownFile = defineLocalQuery(({ path }: FileUnit): readonly string[] => [path]);

function isClass({ unit, name }: Declared): boolean {
  return unit.facts.classes.some((one) => one.name === name);
}

function heirsOf(program: Program, heirs: ReadonlyMap<string, readonly Heir[]>, unit: FileUnit, name: string): readonly Heir[] {
  return [...(heirs.get(name) ?? []), ...(heirs.get(ANY) ?? [])].filter((heir) => names(program, heir, unit, name));
}

interface Declared {
  readonly unit: FileUnit;
  readonly name: string;
}

/** Who implements `interface Inspectable extends Strategy` implements `Strategy`. */
function withSubinterfaces(program: Program, base: Declared): readonly Declared[] {
  const all = new Set([base]);
  for (const type of all) {
    // A class that is a default export is imported under any name.
    const files = defaultClassOf(type.unit) === type.name ? filesMentioning(program, TYPE_DECLARATION) : filesNamingType(program, type);
    for (const one of subinterfacesByName(program, files).get(type.name) ?? []) if (names(program, one, type.unit, type.name)) all.add(one);
  }
  return [...all];
}

type Subinterface = Declared & Pick<Heir, 'parent'>;

const subinterfacesByName = defineQuery(
  (program: Program, files: readonly string[]): ReadonlyMap<string, readonly Subinterface[]> => {
    const found = new Map<string, Subinterface[]>();
    for (const unit of files.flatMap((path) => program.unit(path) ?? [])) {
      // Without members of its own it may be a union, which is less than each of its parts.
      for (const { name, extends: bases } of unit.facts.interfaces.filter(({ members }) => members.length > 0)) {
        for (const parent of parentsOf(unit, { implements: bases }))
          append(found, writtenName(program, unit, parent), { unit, name, parent });
      }
    }
    return found;
  },
  { initial: new Map() },
);

/** A class by one of its parents. */
interface Heir {
  readonly unit: FileUnit;
  readonly class: ClassId;
  /** A value, or the name of an interface of the same file. */
  readonly parent: ValueId | string;
  /** Of the class, over the program. */
  readonly order: number;
}

/** Under the name that no parent has: those that do not tell theirs before they are evaluated. */
const ANY = '';

/** Classes by the names under which they import their parents; abstract ones lead on to their own heirs. */
const heirsByName = defineQuery(
  (program: Program, files: readonly string[]): ReadonlyMap<string, readonly Heir[]> => {
    const heirs = new Map<string, Heir[]>();
    let order = 0;
    for (const unit of files.map((path) => program.unit(path)).filter((one) => one !== undefined)) {
      for (const facts of unit.facts.classes) {
        order += 1;
        for (const parent of parentsOf(unit, facts))
          append(heirs, writtenName(program, unit, parent), { unit, class: facts.id, parent, order });
      }
    }
    return heirs;
  },
  { initial: new Map() },
);

/** A global is none of the program's classes, unless it is the name of an interface: those are no values. */
function parentsOf(unit: FileUnit, facts: Pick<ClassFacts, 'extends' | 'implements'>): readonly (ValueId | string)[] {
  const { values, interfaces } = unit.facts;
  const implemented = facts.implements.flatMap((type) =>
    type.references.map((id) => {
      const value = values[id];
      const name = value && localName(unit, value, type);
      return name !== undefined && interfaces.some((one) => one.name === name) ? name : id;
    }),
  );
  return [...(facts.extends === undefined ? [] : [facts.extends]), ...implemented].filter(
    (parent) => typeof parent === 'string' || values[parent]?.kind !== 'global',
  );
}

function writtenName(program: Program, unit: FileUnit, parent: ValueId | string): string {
  if (typeof parent === 'string') return parent;
  const value = unit.facts.values[parent];
  if (value?.kind !== 'import') return classNameOf(unit, parent);
  return value.name === 'default' ? defaultClass(program, unit, value.specifier) : value.name;
}

function classNameOf({ facts: { values, classes } }: FileUnit, id: ValueId): string {
  const value = values[id];
  return (value?.kind === 'class' ? classes[value.class]?.name : undefined) ?? ANY;
}

/** `export default class Task`, as the file says it that is imported; else every class there is would be asked for each name. */
function defaultClass(program: Program, { path }: FileUnit, specifier: string): string {
  const resolution = program.binder.resolve(path, specifier);
  const unit = resolution.kind === 'file' ? program.unit(resolution.path) : undefined;
  return unit === undefined ? ANY : defaultClassOf(unit);
}

function defaultClassOf(unit: FileUnit): string {
  const given = unit.facts.exports.find((one) => one.kind === 'value' && one.name === 'default');
  return given?.kind === 'value' ? classNameOf(unit, given.value) : ANY;
}

function append<T>(heirs: Map<string, T[]>, name: string, heir: T): void {
  const list = heirs.get(name);
  if (list) list.push(heir);
  else heirs.set(name, [heir]);
}

function names(program: Program, { unit: at, parent }: Pick<Heir, 'unit' | 'parent'>, unit: FileUnit, name: string): boolean {
  if (typeof parent === 'string') return at === unit && parent === name;
  const found = typeAt(program, { unit: at, id: parent });
  if (found.is === 'interface') return found.unit === unit && found.name === name;
  return found.is === 'class' && found.unit === unit && found.unit.facts.classes[found.class]?.name === name;
}
