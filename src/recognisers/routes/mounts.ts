/** Indexes the calls that mount a router, a plugin or a route object, by what they mount. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import { factsOf } from '../../link/callgraph/index.ts';
import { append, argumentId, argumentIds, parameterIds, rootOf } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, FunctionFacts, Value } from '../../link/ir/index.ts';
import { defineQuery, exceeds, programOrFile } from '../../link/query/index.ts';
import { argument, isRouter, libraryCalleeOf, moduleExportsValue, originOf, possibleValuesOf } from '../../link/values/index.ts';
import type { Abstract, FunctionValue, LibraryValue, Program } from '../../link/values/index.ts';
import { callsInScope } from './applications.ts';
import { textsAt, textsOf, valueAt, writtenOption } from './path-texts.ts';
import { elementsOf, passedFor, registrationsOf, valueIn } from './registrations.ts';

/** A router is known by the call that creates it, a plugin by its function, and a route object by its literal. */
export type MountKey = CallEvent | FunctionFacts | Value;

export interface Mounted {
  readonly key: MountKey;
  /** For a router, the start of its chain. Its call path and owner tell apart the routers of one factory or base class. */
  readonly origin?: LibraryValue;
  /** Replaces the prefix that the call gives. */
  readonly prefixes?: readonly string[];
  /** A wrapper calls this plugin. That call is shared with the wrapper's other plugins, so it does not tell the prefix. */
  readonly isWrapped?: boolean;
}

export interface Mount extends Mounted {
  readonly parent: Abstract;
  readonly prefixes: readonly string[];
}

const PER_LIBRARY_AND_SCOPE = {
  key: (program: Program, _library: LibraryFacts, home: FileUnit): object | string => programOrFile(program, home),
  variant: (_program: Program, { id }: LibraryFacts): string => id,
};

/** Any `x.use(router)` counts, even if `x` is unresolved, because only another router takes a router of this framework. */
export const mountsOf = defineQuery((program: Program, library: LibraryFacts, home: FileUnit): ReadonlyMap<MountKey, readonly Mount[]> => {
  const found = new Map<MountKey, Mount[]>();
  for (const [method, places] of Object.entries(library.routing?.mounts ?? {})) {
    for (const registration of callsInScope(program, home, method).flatMap((ref) => registrationsOf(program, ref))) {
      const { unit, call } = registration;
      const receiver = unit.receiverId(call);
      const mounted = argumentIds(call).flatMap((id) => mountedIn(program, library, valueIn(program, registration, id)));
      if (receiver === undefined || mounted.length === 0) continue;
      const parent = valueIn(program, registration, receiver);
      const prefixes = (call.arguments.length > 1 ? textsAt(program, registration, places) : undefined) ?? [''];
      for (const one of mounted) append(found, one.key, { prefixes, ...one, parent });
    }
  }
  return found;
}, PER_LIBRARY_AND_SCOPE);

/** The prefixes that `router.prefix(path)` sets, as mounts without a parent. */
export const prefixSettersOf = defineQuery(
  (program: Program, library: LibraryFacts, home: FileUnit): readonly Required<Omit<Mounted, 'isWrapped'>>[] => {
    const method = library.routing?.prefixSetter;
    return (method === undefined ? [] : callsInScope(program, home, method)).flatMap((ref) => {
      const router = libraryCalleeOf(program, ref)?.on;
      const origin = router && originOf(router);
      const prefixes = textsOf(program, valueAt(program, ref, { argument: 0 }));
      return origin?.creation === undefined ? [] : [{ key: origin.creation.call, origin, prefixes }];
    });
  },
  PER_LIBRARY_AND_SCOPE,
);

/** What a value holds that can be mounted. */
export function mountedIn(program: Program, library: LibraryFacts, given: Abstract, depth = 0): readonly Mounted[] {
  if (exceeds(depth, 'topology.routeNesting')) return [];
  const within = (values: readonly Abstract[]): readonly Mounted[] => values.flatMap((one) => mountedIn(program, library, one, depth + 1));
  const { members = [], prefix } = library.routing?.plugins?.object ?? {};
  return possibleValuesOf(given).flatMap((value): readonly Mounted[] => {
    const plugins = (): readonly Mounted[] => within(members.map((name) => program.property(value, name)));
    switch (value.is) {
      case 'array':
        return within(elementsOf(program, value));
      case 'parameter':
        return within(passedFor(program, value));
      case 'namespace':
        return [...within([moduleExportsValue(program, value.path) ?? program.property(value, 'default')]), ...plugins()];
      case 'function': {
        const built = possibleValuesOf(program.returns(value, undefined)).filter((one) => isRouter(one) && originOf(one).creation);
        const wrapped = within(wrappedPlugins(program, value)).map((one) => ({ ...one, isWrapped: true }));
        return [...[factsOf(value) ?? []].flat().map((key) => ({ key })), ...within(built), ...wrapped];
      }
      case 'object': {
        const own = prefix === undefined ? undefined : writtenOption(program, value, prefix);
        const prefixes = own === undefined || own.is === 'undefined' ? {} : { prefixes: textsOf(program, own) };
        const literal = [value.ref.unit.value(value.ref.id) ?? []].flat();
        return [...literal.map((key) => ({ key })), ...plugins().map((one) => ({ ...one, ...prefixes }))];
      }
      case 'library': {
        if (!isRouter(value)) return unwrapped(program, value, within);
        const origin = originOf(value);
        const { creation, parameter } = origin;
        return creation === undefined ? within(parameter === undefined ? [] : [parameter]) : [{ key: creation.call, origin }];
      }
      default:
        return [];
    }
  });
}

/** The `plugin` of this closure of `(plugin) => (app) => plugin(app)`. */
function wrappedPlugins(program: Program, { unit, function: id, frame }: FunctionValue): readonly Abstract[] {
  if (frame === undefined) return [];
  const [app] = parameterIds(unit, id);
  if (app === undefined) return [];
  return unit
    .callsIn(id)
    .filter(({ callee }) => program.evaluate({ unit, id: callee }).is === 'parameter')
    .filter((call) => rootOf(unit.facts, argumentId(call, 0), ['receiver']) === app)
    .map(({ callee }) => program.evaluate({ unit, id: callee, frame }))
    .filter(({ is }) => is === 'function');
}

/** The plugin in `fastifyPlugin(plugin)`. It shares the scope of its parent, so it gets no prefix, unless `encapsulate` is set. */
function unwrapped(
  program: Program,
  { creation }: LibraryValue,
  within: (values: readonly Abstract[]) => readonly Mounted[],
): readonly Mounted[] {
  const operation = creation && libraryCalleeOf(program, creation)?.operation;
  const plugin = creation && argument(program, creation, 0);
  if (creation === undefined || plugin === undefined || operation?.is !== 'value' || operation.pluginOf === undefined) return [];
  const encapsulate = valueAt(program, creation, { argument: 1, option: 'encapsulate' });
  return within([plugin]).map((one) => (encapsulate.is === 'constant' && encapsulate.value === true ? one : { ...one, prefixes: [''] }));
}
