/** The handlers of a class under ts-proto's `@OrdersControllerMethods()`, which applies `GrpcMethod` to each method of the service. */
import { PROVIDER_HOOK } from '../../link/heuristics/index.ts';
import { methodCalls, type FileUnit } from '../../link/ir/index.ts';
import type { Entry } from './entries.ts';

/** The generated code is often not committed, so a method that the class itself calls is taken for a helper. */
export function grpcControllerEntries(unit: FileUnit, known: readonly Entry[]): readonly Entry[] {
  const isHelper = (name: string): boolean => methodCalls(unit, name).some(({ object }) => unit.value(object)?.kind === 'this');
  return unit.facts.classes
    .filter(({ decorators }) => decorators.some((id) => unit.callName(unit.callOf(id)).endsWith('ControllerMethods')))
    .flatMap(({ methods }) => methods.filter((method) => method.kind === 'method' && !method.static))
    .flatMap(({ name, function: id }): readonly Entry[] => {
      const { nameSpan: span, decorators = [] } = unit.function(id) ?? {};
      const isListed = known.some(({ call }) => call !== undefined && decorators.includes(call.result));
      if (span === undefined || isListed || PROVIDER_HOOK.test(name) || isHelper(name)) return [];
      const handlers = [{ is: 'function', unit, function: id } as const];
      return [{ by: 'request', what: 'GrpcMethod', label: `GrpcMethod ${name}`, paths: [], span, handlers }];
    });
}
