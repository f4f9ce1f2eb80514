/** Finds the classes that a NestJS module instantiates. Only they can inject the clients that the module imports. */
import { callsWithin, literalProperties, methodCalls, type CallEvent, type FileUnit, type ObjectMember } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { unknown, type Abstract, type Program, type Ref } from '../../../link/values/index.ts';
import type { ClassValue } from './unused-providers.ts';

/** The module's providers, controllers, middleware and guards, with their superclasses. An entry that is not a class is unresolved. */
export function instantiatedBy(program: Program, unit: FileUnit, metadata: readonly ObjectMember[]): readonly Abstract[] {
  const entries = ['providers', 'controllers'].flatMap((key) => metadataList(program, unit, metadata, key));
  const providers = entries.flatMap((entry) => [entry, ...customProviderClasses(program, entry)]);
  // `consumer.apply(Metering).forRoutes('*')`
  const middleware = classArguments(
    program,
    unit,
    methodCalls(unit, 'apply').map(({ call }) => call),
  );
  const guards = providers.flatMap((provider) => (provider.is === 'class' ? classesInDecorators(program, provider) : []));
  return [...providers, ...middleware, ...guards].flatMap((provider) => withSuperclasses(program, provider));
}

/** The entries of one list in `@Module({ … })`, such as `exports`. */
export function metadataList(program: Program, unit: FileUnit, metadata: readonly ObjectMember[], key: string): readonly Abstract[] {
  return metadata.flatMap((member) => {
    return member.kind === 'property' && member.key === key ? flattenList(program, { unit, id: member.value }) : [];
  });
}

/** Evaluates the elements of a list and expands its spreads: `[Service, ...USE_CASES]`. */
function flattenList(program: Program, ref: Ref, depth = 0): readonly Abstract[] {
  const list = program.evaluate(ref);
  const array = list.is === 'array' ? list.ref.unit.value(list.ref.id) : undefined;
  if (list.is !== 'array' || array?.kind !== 'array' || depth > limits.deadlines.spreadDepth) return [list];
  return array.elements.flatMap(({ value, spread }) => {
    const element = { ...list.ref, id: value };
    return spread ? flattenList(program, element, depth + 1) : [program.evaluate(element)];
  });
}

/** `{ provide: Rates, useClass: EuropeanRates }` or `{ provide: Rates, useFactory: (http) => new EuropeanRates(http) }`. */
function customProviderClasses(program: Program, entry: Abstract): readonly Abstract[] {
  if (entry.is !== 'object') return [];
  const { unit, id } = entry.ref;
  return literalProperties(unit, id)
    .filter(({ key }) => key === 'useClass' || key === 'useFactory')
    .flatMap(({ value }) => {
      const provider = program.evaluate({ unit, id: value });
      if (provider.is !== 'function') return [provider];
      const constructions = callsWithin(provider.unit, provider.function).filter(({ construct }) => construct);
      return constructions.map(({ callee }) => program.evaluate({ unit: provider.unit, id: callee }));
    })
    .filter(({ is }) => is === 'class');
}

/** `@UseGuards(TokenGuard)` on a class or one of its methods. */
function classesInDecorators(program: Program, { unit, class: id }: ClassValue): readonly Abstract[] {
  const { decorators = [], methods = [] } = unit.class(id) ?? {};
  const all = new Set([...decorators, ...methods.flatMap((method) => unit.function(method.function)?.decorators ?? [])]);
  return classArguments(
    program,
    unit,
    unit.facts.calls.filter(({ result }) => all.has(result)),
  );
}

function classArguments(program: Program, unit: FileUnit, calls: readonly CallEvent[]): readonly Abstract[] {
  return calls
    .flatMap((call) => call.arguments)
    .map(({ value }) => program.evaluate({ unit, id: value }))
    .filter(({ is }) => is === 'class');
}

/** A superclass in the project may use the client on behalf of its subclass. A superclass from a package does not. */
function withSuperclasses(program: Program, provider: Abstract, depth = 0): readonly Abstract[] {
  const parent = provider.is === 'class' ? provider.unit.class(provider.class)?.extends : undefined;
  if (provider.is !== 'class' || parent === undefined) return [provider];
  const superclass = program.evaluate({ unit: provider.unit, id: parent });
  if (superclass.is === 'external' || superclass.is === 'library') return [provider];
  if (depth > limits.deadlines.superclasses) return [provider, unknown('too many superclasses')];
  return [provider, ...withSuperclasses(program, superclass, depth + 1)];
}
