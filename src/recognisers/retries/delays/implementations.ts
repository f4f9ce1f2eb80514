/** Resolves `strategy.nextDelay()` on a parameter whose type is an ambient interface, through the classes that implement it. */
import { allUnits } from '../../../link/callgraph/index.ts';
import type { TypeFacts } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { FunctionValue, ParameterValue, Program } from '../../../link/values/index.ts';

/** The implementations in the analysed files. For `strategy.nextDelay`, `value.path` is `['nextDelay']`. */
export function implementedMethods(program: Program, value: ParameterValue): readonly FunctionValue[] {
  const [method, ...deeper] = value.path;
  const type = value.unit.function(value.function)?.parameters[value.index]?.type;
  if (method === undefined || deeper.length > 0 || type === undefined) return [];
  const names = type.references.map((id) => ambientName(value.unit.value(id), type)).filter((name) => name !== undefined);
  return names
    .flatMap((name) => methodsByInterface(program).get(name) ?? [])
    .filter(({ unit, function: id }) => unit.function(id)?.name === method);
}

/** The name of a global or unresolved type: `Strategy` for `Strategy<Job> | undefined`. */
function ambientName(value: { readonly kind: string; readonly name?: string } | undefined, type: TypeFacts): string | undefined {
  if (value?.kind === 'global') return value.name;
  return value?.kind === 'unknown' ? type.text.replace(/[<|\s].*/s, '') : undefined;
}

const methodsByInterface = defineQuery((program: Program): ReadonlyMap<string, readonly FunctionValue[]> => {
  const index = new Map<string, FunctionValue[]>();
  for (const unit of allUnits(program)) {
    for (const implementer of unit.facts.classes) {
      for (const name of implementer.implements.map((type) => type.text.replace(/<.*/s, ''))) {
        const receiver = { is: 'instance', unit, class: implementer.id } as const;
        const methods = implementer.methods.map(({ function: id }): FunctionValue => ({ is: 'function', unit, function: id, receiver }));
        index.set(name, [...(index.get(name) ?? []), ...methods]);
      }
    }
  }
  return index;
});
