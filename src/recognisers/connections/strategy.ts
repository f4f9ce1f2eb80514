/** Whether a client is set to stop reconnecting. */
import { flowsFrom } from '../../link/dataflow/index.ts';
import { ALIAS, functionBody, literalAt, nodesIn, returnedIds } from '../../link/ir/index.ts';
import { creationOptions, optionAt, type Program } from '../../link/values/index.ts';
import { endsProcess } from '../../models/calls/index.ts';
import type { Client } from './client.ts';
import { readsOutsideState } from './outside-state.ts';

/** `depends`: on the program's state, so perhaps only before the first connection, or at shutdown. */
export function givesUp(program: Program, client: Client): 'yes' | 'no' | 'depends' {
  if (client.facts.strategy === undefined) return 'no';
  const strategy = optionAt(program, creationOptions(program, client), client.facts.strategy);
  if (strategy.is !== 'function') return strategy.is === 'constant' && strategy.value === false ? 'yes' : 'no';
  const { unit } = strategy;
  if (unit.callsIn(strategy.function).some((call) => endsProcess(program, { unit, call }))) return 'no';
  const body = functionBody(unit, strategy.function);
  const mayRefuse = flowsFrom(unit, returnedIds(body), {
    edges: ALIAS,
    matches: (_, id) => literalAt(unit, id) === false || unit.callOf(id)?.construct === true,
  }).found;
  if (!mayRefuse) return 'no';
  const tests = nodesIn(body).flatMap((node) => (node.kind === 'branch' ? node.test : []));
  const { span } = unit.function(strategy.function) ?? client.call;
  return readsOutsideState(strategy, span, [...tests, ...returnedIds(body)]) ? 'depends' : 'yes';
}
