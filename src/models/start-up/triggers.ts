/** The calls that make a function run: one step from a function towards the start of the process. */
import { callersOf, factsOf, type CallEdge, type FunctionRef } from '../../link/callgraph/index.ts';
import type { FileUnit, FunctionFacts } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { constructionsOf, type Program } from '../../link/values/index.ts';

/** The calls of a function or constructor, and the calls that receive it in its own file or in that of a caller. */
export function triggersOf(program: Program, fn: FunctionRef): readonly CallEdge[] {
  const facts = factsOf(fn);
  if (facts === undefined) return [];
  const target = { ...fn, is: 'function' } as const;
  const isInlineCallback = facts.name === undefined && fn.unit.index.passedTo.has(facts.id);
  const callers = isInlineCallback ? [] : callersOf(program, fn);
  const constructions = facts.kind === 'constructor' ? constructionsOf(program, fn.unit, facts.class) : [];
  const units = new Set([fn, ...callers].map(({ unit }) => unit));
  const callbacks = [...units].flatMap((unit) => callbackEdgesIn(program, unit).get(facts) ?? []);
  return [...callers, ...constructions.map((ref): CallEdge => ({ ...ref, target, label: 'resolved' })), ...callbacks];
}

const callbackEdgesIn = defineQuery((program: Program, unit: FileUnit): ReadonlyMap<FunctionFacts | undefined, readonly CallEdge[]> => {
  const edges = new Map<FunctionFacts | undefined, readonly CallEdge[]>();
  for (const call of unit.facts.calls) {
    for (const { value: id } of call.arguments) {
      const mayBeFunction = FUNCTION_REFERENCES.has(unit.value(id)?.kind ?? '') || unit.callName(unit.callOf(id)) === 'bind';
      const target = mayBeFunction ? program.evaluate({ unit, id }) : undefined;
      if (target?.is !== 'function') continue;
      edges.set(factsOf(target), [...(edges.get(factsOf(target)) ?? []), { unit, call, target, label: 'callback' }]);
    }
  }
  return edges;
});

const FUNCTION_REFERENCES: ReadonlySet<string> = new Set(['function', 'member', 'import', 'module', 'variable']);
