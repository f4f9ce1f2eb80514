import type { CallEvent, FieldFacts, ParameterFacts } from '../../extract/file-facts.ts';
import type { MaybeRef } from './abstract.ts';

export interface InjectedField {
  readonly field: FieldFacts;
  readonly parameter: ParameterFacts | undefined;
  readonly decorators: readonly CallEvent[];
}

/** The declaration of `this.orders`: `constructor(@Inject(ORDERS) private orders)` or `@Inject(ORDERS) orders`. */
export function injectedFieldAt({ unit, id }: MaybeRef): InjectedField | undefined {
  const { values, classes, functions } = unit.facts;
  const value = unit.value(id);
  if (value?.kind !== 'member') return undefined;
  const object = values[value.object];
  const owner = object?.kind === 'this' ? classes[object.class ?? -1] : undefined;
  const field = owner?.fields.find(({ name }) => name === value.property);
  if (field === undefined) return undefined;
  const parameter = functions[owner?.constructor_ ?? -1]?.parameters.find(
    (one, index) => index === field.parameter || field.writes.some((write) => write.value === one.value),
  );
  const decorators = [...field.decorators, ...(parameter?.decorators ?? [])].flatMap((one) => unit.callOf(one) ?? []);
  return { field, parameter, decorators };
}
