/** Evaluates the KV and D1 bindings of a Cloudflare Worker, which no code imports or constructs. */
import { workerBindings } from '../../catalog/index.ts';
import type { InterfaceFacts, ValueId } from '../../extract/file-facts.ts';
import { ancestors, directoryOf } from '../bind/paths.ts';
import { BINDING_HOLDER, BINDING_NAME } from '../heuristics/worker-bindings.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type LibraryValue } from './abstract.ts';
import { holdsBindings, typedBindingsIn, type DeclaredBinding } from './declared-bindings.ts';
import type { Program } from './program.ts';
import { isStandardGlobal } from './standard-globals.ts';

/** The store types by name. A Worker's types are global, so `db: D1Database` needs no import. */
export const storeTypes = defineQuery((program: Program): ReadonlyMap<string, LibraryValue> => {
  const libraries = program.catalog.libraries.filter(({ binding }) => binding !== undefined);
  return new Map(
    libraries.flatMap((library) =>
      Object.entries(library.exports).map(([type, kind]) => [type, { is: 'library', library, kind, injected: true }] as const),
    ),
  );
});

const D1_METHODS = ['prepare', 'batch', 'exec', 'dump'];

/** Recognises a project's copy of a store's type: `interface KVNamespace { … }`, or an interface with all the methods of D1. */
export function storeDeclaredBy(program: Program, { name, members }: InterfaceFacts): LibraryValue | undefined {
  const hasD1Methods = D1_METHODS.every((method) => members.some((member) => member.name === method));
  return storeTypes(program).get(hasD1Methods ? 'D1Database' : name);
}

const UNRESOLVED: ReadonlySet<Abstract['is']> = new Set(['unknown', 'parameter', 'external', 'global']);

/**
 * Resolves a member to a store binding: `env.DB`, `c.env.DB`, `const { DB } = context.env`.
 * `evaluated` is the value that the evaluator found for the member without considering bindings.
 */
export function storeInMember(program: Program, unit: FileUnit, object: ValueId, name: string, evaluated: Abstract): Abstract | undefined {
  const isTypedStore = evaluated.is === 'library' && evaluated.library.binding !== undefined;
  if (!isTypedStore && !possibleValuesOf(evaluated).every(({ is }) => UNRESOLVED.has(is))) return undefined;
  const isCandidate = BINDING_NAME.test(name) || BINDING_HOLDER.test(unit.identifier(object) ?? '');
  if (!isCandidate || !holdsBindings(unit, object, name)) return undefined;
  if (isTypedStore) return { binding: name, ...evaluated };
  return storeAmong(program, wranglerBindingsFor(program, unit), name) ?? storeAmong(program, typedBindingsFor(program, unit), name);
}

/** In the service worker format, each binding is a global: `await CREDITS.get(id)`. */
export function storeInGlobal(program: Program, unit: FileUnit, name: string): Abstract | undefined {
  return BINDING_NAME.test(name) && !isStandardGlobal(name) ? storeAmong(program, wranglerBindingsFor(program, unit), name) : undefined;
}

function storeAmong(program: Program, declared: readonly DeclaredBinding[], name: string): LibraryValue | undefined {
  const kind = declared.find((binding) => binding.name === name)?.kind;
  const store = kind && storeTypes(program).get(workerBindings[kind].types[0] ?? '');
  return store && { ...store, binding: name };
}

/** The bindings of the nearest Wrangler configuration. */
const wranglerBindingsFor = defineQuery((program: Program, unit: FileUnit): readonly DeclaredBinding[] => {
  for (const directory of ancestors(directoryOf(unit.path))) {
    const bindings = program.wranglerBindings?.(directory) ?? [];
    if (bindings.length > 0) return bindings;
  }
  return [];
});

/**
 * The bindings declared by types in the file or in its imported environment types. This covers a type that reaches `env` as a type
 * argument, as in `new Hono<{ Bindings: Env }>()` and `PagesFunction<Env>`.
 */
const typedBindingsFor = defineQuery((program: Program, unit: FileUnit): readonly DeclaredBinding[] => {
  const imported = unit.facts.values.flatMap((value) => {
    const target =
      value.kind === 'import' && BINDING_HOLDER.test(value.name) ? program.binder.resolve(unit.path, value.specifier) : undefined;
    return target?.kind === 'file' ? (program.unit(target.path) ?? []) : [];
  });
  return [unit, ...imported].flatMap(typedBindingsIn);
});

/** The name of the binding that a value was made from: `DB` for `env.DB.prepare(sql)`. */
export function bindingNameOf(value: LibraryValue | undefined): string | undefined {
  return value && (value.binding ?? bindingNameOf(value.from));
}
