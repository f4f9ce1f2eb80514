/** The calls of a file, by what they resolve to. */
import type { Operation } from '../../catalog/schema.ts';
import type { CallEvent } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { calleeOf, callees, isLostToFault, type Callee } from '../values/callee.ts';
import type { Program } from '../values/program.ts';

export type OperationCallee<K extends Operation['is']> = Extract<Callee, { is: 'operation' }> & {
  readonly operation: Extract<Operation, { is: K }>;
};

/** A call and the library operation that it resolves to. */
export interface FoundCall<K extends Operation['is']> {
  readonly call: CallEvent;
  readonly callee: OperationCallee<K>;
}

/** The calls that may resolve to a library operation, a project function or a parameter, or that a fault left unresolved. */
export function callsTo(program: Program, unit: FileUnit, is: keyof CallsByCallee): readonly CallEvent[] {
  return resolvedCalls(program, unit)[is];
}

type CallsByCallee = Readonly<Record<'operation' | 'function' | 'parameter' | 'lost', readonly CallEvent[]>>;

const resolvedCalls = defineQuery(
  (program: Program, unit: FileUnit): CallsByCallee => {
    const found = { operation: [] as CallEvent[], function: [] as CallEvent[], parameter: [] as CallEvent[], lost: [] as CallEvent[] };
    for (const call of unit.facts.calls) {
      const called = callees(program, { unit, call });
      if (called.some(({ is }) => is === 'operation')) found.operation.push(call);
      if (called.some(({ is }) => is === 'function')) found.function.push(call);
      if (called.some(({ is }) => is === 'parameter')) found.parameter.push(call);
      if (isLostToFault(called)) found.lost.push(call);
    }
    return found;
  },
  { initial: { operation: [], function: [], parameter: [], lost: [] } },
);

/** The calls that resolve to one operation of this kind, each once, even if its client is one of several. */
export function operationsIn<K extends Operation['is']>(program: Program, unit: FileUnit, is: K): readonly FoundCall<K>[] {
  return operationsOfKind(program, unit, is) as readonly FoundCall<K>[];
}

/** Like {@link operationsIn}, with an entry for each client that the call may be made on. */
export function operationsPerClient<K extends Operation['is']>(program: Program, unit: FileUnit, is: K): readonly FoundCall<K>[] {
  return operationsIn(program, unit, is).flatMap(({ call, callee }) => {
    const alternatives = callees(program, { unit, call }).filter((one) => one.is === 'operation');
    return alternatives.map(({ on }) => ({ call, callee: { ...callee, on } }));
  });
}

interface ResolvedCall {
  readonly call: CallEvent;
  readonly callee: Callee;
}

const operationsOfKind = defineQuery(
  (program: Program, unit: FileUnit, is: Operation['is']): readonly ResolvedCall[] => {
    return callsTo(program, unit, 'operation').flatMap((call) => {
      const callee = calleeOf(program, { unit, call });
      return callee.is === 'operation' && callee.operation.is === is ? [{ call, callee }] : [];
    });
  },
  { variant: (_program, _unit, is) => is },
);
