/** Values that a unique key never meets twice. */
import { flowsFromRef } from '../../link/dataflow/index.ts';
import { FRESH_VALUE_CALL } from '../../link/heuristics/index.ts';
import { ALIAS, OPERATOR, type Edges } from '../../link/ir/index.ts';
import { callees, fieldsOf, frameOf } from '../../link/values/index.ts';
import type { Program, Ref } from '../../link/values/index.ts';
import { producesFreshValue } from '../clock/index.ts';

/** Whether a value may be random or read from the clock. */
export function mayBeGenerated(program: Program, start: Ref, edges: Edges = ALIAS): boolean {
  return flowsFromRef(start, {
    edges: [...edges, ...OPERATOR, 'receiver', 'argument'],
    follow: (value, ref) => {
      if (value.kind === 'member') {
        return fieldsOf(program, { ...ref, id: value.object })
          .filter(({ key }) => key === value.property)
          .map((field) => field.ref);
      }
      const given = value.kind === 'parameter' ? frameOf(ref.frame, ref.unit, value.function)?.arguments[value.index] : undefined;
      return given && [given.ref];
    },
    matches: (_value, ref) => isFreshValue(program, ref),
  }).found;
}

function isFreshValue(program: Program, { unit, id, frame }: Ref): boolean {
  const call = unit.callOf(id);
  if (call === undefined) return false;
  return (
    FRESH_VALUE_CALL.test(unit.callName(call)) || callees(program, { unit, call, frame }).some((callee) => producesFreshValue(callee, call))
  );
}
