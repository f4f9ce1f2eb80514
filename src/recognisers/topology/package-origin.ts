/**
 * Traces a value back to an export of a package, with the access path between them. The evaluator cannot tell this: it drops
 * the path of an unknown result, and the types and base classes of uncatalogued packages.
 */
import { argumentsFromCallers, search } from '../../link/dataflow/index.ts';
import { isDistinctiveMethod } from '../../link/heuristics/index.ts';
import { ALIAS, fieldParameter, operands } from '../../link/ir/index.ts';
import type { ClassFacts, FileUnit, TypeFacts, Value, ValueId } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { annotationsIn, returnsOf, type Program } from '../../link/values/index.ts';

/** The step of a path that stands for the result of a call, or for an instance. */
export const RESULT = '()';
/** A longer path reads data that a package returned, and says nothing about the package. */
const LONGEST_PATH = 8;

export interface PackageOrigin {
  readonly package: string;
  /** With its subpath. */
  readonly module: string;
  /** `['Bus', '()', 'publish']` for `new Bus().publish`. */
  readonly path: readonly string[];
}

/** `path` applied to a value, or to the module with that specifier. */
interface Access {
  readonly unit: FileUnit;
  readonly of: ValueId | string;
  readonly path: readonly string[];
}

/** The uncatalogued packages that a value may come from. */
export function packageOriginsOf(program: Program, unit: FileUnit, id: ValueId): readonly PackageOrigin[] {
  return accessesOf(program, unit, id).flatMap((at) => originAt(program, at) ?? []);
}

/** The paths of the modules that git ignores, and that a value may come from. Prisma's client is left out, since the catalog has it. */
export function ignoredModulesBehind(program: Program, unit: FileUnit, id: ValueId): readonly string[] {
  return accessesOf(program, unit, id).flatMap((at) => ignoredModuleAt(program, at) ?? []);
}

function accessesOf(program: Program, unit: FileUnit, id: ValueId): readonly Access[] {
  return accessesBehind({ unit, of: id, path: [] }, (at) => (asksCallers(at) ? importsBehind : sourcesOfAccess)(program, at));
}

/** A client that passes through a helper leads to every caller of that helper, and every use of its result leads there again. */
const importsBehind = defineQuery(
  (program: Program, parameter: Access): readonly Access[] =>
    accessesBehind(parameter, (at) => sourcesOfAccess(program, at)).filter((at) => typeof at.of === 'string'),
  { key: (_program, { unit, of, path }) => JSON.stringify([unit.path, of, path]) },
);

function asksCallers({ unit, of, path }: Access): boolean {
  return typeof of !== 'string' && unit.value(of)?.kind === 'parameter' && isDistinctiveMethod(path.at(-1) ?? '');
}

function accessesBehind(start: Access, next: (at: Access) => readonly Access[]): readonly Access[] {
  return search([start], { key: (at) => [at.unit.path, at.of, at.path[0], at.path[1]].join(), next }).visited;
}

function sourcesOfAccess(program: Program, at: Access): readonly Access[] {
  program.effort.step();
  if (at.path.length > LONGEST_PATH) return [];
  if (typeof at.of === 'string') return throughModule(program, at, at.of);
  return [...throughValue(program, at, at.unit.value(at.of)), ...throughType(at, annotationsIn(at.unit).get(at.of))];
}

function originAt(program: Program, { unit, of, path }: Access): PackageOrigin | undefined {
  const target = typeof of === 'string' ? program.binder.resolve(unit.path, of) : undefined;
  if (target?.kind !== 'package' || program.catalog.knowsPackage(target.name)) return undefined;
  return { package: target.name, module: target.name + target.subpath, path };
}

function ignoredModuleAt(program: Program, { unit, of, path: [name = ''] }: Access): string | undefined {
  const target = typeof of === 'string' ? program.binder.resolve(unit.path, of) : undefined;
  return target?.kind === 'unresolved' && program.catalog.generatorOf(name) === undefined ? target.ignored : undefined;
}

function throughValue(program: Program, at: Access, value: Value | undefined): readonly Access[] {
  const { unit, path } = at;
  const [first, ...rest] = path;
  if (value === undefined) return [];
  switch (value.kind) {
    case 'import':
      return [{ unit, of: value.specifier, path: value.name === '*' ? path : [value.name, ...path] }];
    case 'module':
      return [{ unit, of: value.specifier, path }];
    case 'member':
      return typeof value.property === 'string' ? [{ unit, of: value.object, path: [value.property, ...path] }] : [];
    case 'result':
      return operands(unit.facts, value, ['callee']).map((of) => ({ unit, of, path: [RESULT, ...path] }));
    case 'object':
      return value.members.flatMap((one) => (one.kind === 'property' && one.key === first ? { unit, of: one.value, path: rest } : []));
    case 'function': {
      const fn = first === RESULT ? unit.function(value.function) : undefined;
      return (fn ? returnsOf(program, fn) : []).flatMap(({ value: of }) => (of === undefined ? [] : { unit, of, path: rest }));
    }
    case 'class':
      return throughClass(at, unit.class(value.class));
    case 'this':
    case 'super':
      return throughClass({ ...at, path: [RESULT, ...path] }, unit.class(value.class));
    case 'parameter':
      return throughParameter(program, at, value);
    default:
      return operands(unit.facts, value, ALIAS).map((of) => ({ unit, of, path }));
  }
}

function throughType(at: Access, type: TypeFacts | undefined): readonly Access[] {
  if (type === undefined || type.array) return [];
  const [first, ...rest] = at.path;
  return [
    ...type.references.map((of) => ({ ...at, of, path: [RESULT, ...at.path] })),
    ...throughType({ ...at, path: rest }, type.members.find(({ name }) => name === first)?.type),
  ];
}

/** A field or method of the class, or else of its base class. */
function throughClass(at: Access, facts: ClassFacts | undefined): readonly Access[] {
  const [name, ...path] = at.path[0] === RESULT ? at.path.slice(1) : at.path;
  if (facts === undefined || name === undefined) return [];
  const field = facts.fields.find((one) => one.name === name);
  const method = facts.methods.find((one) => one.name === name);
  if (field === undefined && method === undefined) return facts.extends === undefined ? [] : [{ ...at, of: facts.extends }];
  const values = [
    at.unit.function(method?.function)?.value,
    fieldParameter(at.unit, facts, field)?.value,
    field?.initialiser,
    ...(field?.writes ?? []).map(({ value }) => value),
  ];
  const inner = { ...at, path: method?.kind === 'getter' ? [RESULT, ...path] : path };
  return [...values.flatMap((of) => (of === undefined ? [] : { ...inner, of })), ...throughType(inner, field?.type)];
}

/** Its type. For a distinctive method also the arguments of callers, and the call that takes its function as a callback. */
function throughParameter(program: Program, at: Access, { function: fn, index }: Extract<Value, { kind: 'parameter' }>): readonly Access[] {
  const { unit, path } = at;
  const typed = throughType(at, unit.function(fn)?.parameters[index]?.type);
  if (!asksCallers(at)) return typed;
  const taker = unit.passedTo(fn)?.call;
  if (taker !== undefined && path.length === 1) return [...typed, { unit, of: taker.result, path }];
  const passed = typeof at.of === 'number' ? argumentsFromCallers(program, { unit, id: at.of }) : [];
  return [...typed, ...passed.map(({ ref }) => ({ unit: ref.unit, of: ref.id, path }))];
}

function throughModule(program: Program, { unit: importer, path }: Access, specifier: string): readonly Access[] {
  const target = program.binder.resolve(importer.path, specifier);
  const unit = target.kind === 'file' ? program.unit(target.path) : undefined;
  if (unit === undefined) return [];
  const [first, ...rest] = path;
  const named = unit.facts.exports.filter((one) => 'name' in one && one.name === first);
  return (named.length > 0 ? named : unit.facts.exports.filter((one) => !('name' in one))).flatMap((one): Access[] => {
    switch (one.kind) {
      case 'value':
        return [{ unit, of: one.value, path: rest }];
      case 're-export':
        return [{ unit, of: one.specifier, path: one.from === '*' ? rest : [one.from, ...rest] }];
      case 'module':
        return [{ unit, of: one.value, path: first === 'default' ? rest : path }];
      case 'star':
        return [{ unit, of: one.specifier, path }];
      case 'type':
        return [];
    }
  });
}
