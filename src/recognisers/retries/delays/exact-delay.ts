/** Recognises a delay that an edit must not lengthen, because the server or a deadline may set it. */
import { callersOf } from '../../../link/callgraph/index.ts';
import { flowsFromRef } from '../../../link/dataflow/index.ts';
import { RETRY_AFTER_NAME } from '../../../link/heuristics/index.ts';
import { argumentIds, functionBody, nodesIn, type Value } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { callees, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import type { Iteration } from '../iterations/iteration.ts';
import { shapeOf } from './shape-of.ts';
import { DELAY_READS_CLOCK } from './shape.ts';

/** `retryAfter ?? backoff`, `Math.min(backoff, deadline - Date.now())`. A shape shows only the worst alternative, so each part is tested. */
export function mayBeExactDelay(program: Program, duration: Ref, iteration: Iteration): boolean {
  const { found, truncated } = flowsFromRef(duration, {
    edges: ['choice', 'merge', 'binary', 'unary', 'default', 'awaited'],
    follow: (value, ref) => indirectSources(program, value, ref),
    matches: (_value, ref) => {
      const { fromServer, growthUnknown } = shapeOf(program, ref, iteration);
      return fromServer || growthUnknown === DELAY_READS_CLOCK || RETRY_AFTER_NAME.test(ref.unit.identifier(ref.id) ?? '');
    },
    maxDepth: limits.retries.delaySources,
  });
  return found || truncated;
}

function indirectSources(program: Program, value: Value, { unit }: Ref): readonly Ref[] | undefined {
  switch (value.kind) {
    case 'variable':
      return unit.binding(value.binding)?.writes.map(({ value: id }) => ({ unit, id }));
    case 'member':
      return [...unit.index.memberWrites.values()]
        .flat()
        .flatMap(({ property, event: { value: id } }) => (property === value.property && id !== undefined ? [{ unit, id }] : []));
    case 'parameter':
      return callersOf(program, { is: 'function', unit, function: value.function }).flatMap((caller) => {
        const id = caller.call.arguments[value.index]?.value;
        return id === undefined ? [] : [{ unit: caller.unit, id }];
      });
    case 'result': {
      const call = unit.call(value.call);
      return call && [...argumentIds(call).map((id) => ({ unit, id })), ...returnedValues(program, { unit, call })];
    }
    default:
      return undefined;
  }
}

function returnedValues(program: Program, ref: CallRef): readonly Ref[] {
  return callees(program, ref)
    .filter((callee) => callee.is === 'function')
    .flatMap(({ fn: { unit, function: id } }) =>
      nodesIn(functionBody(unit, id)).flatMap((node) =>
        node.kind === 'return' && node.value !== undefined ? [{ unit, id: node.value }] : [],
      ),
    );
}
