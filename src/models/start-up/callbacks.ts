/** When a callback runs, relative to the call that receives it. */
import { startupCallbacks } from '../../catalog/index.ts';
import { factsOf, type CallEdge } from '../../link/callgraph/index.ts';
import { ERROR_FIRST_PARAMETER } from '../../link/heuristics/index.ts';
import { argumentId, literalAt } from '../../link/ir/index.ts';
import { libraryCallees, type Program } from '../../link/values/index.ts';
import { runsCallbackInline } from '../calls/index.ts';

/** 'same-phase' continues the work of the call. 'once-later' follows a timer or a single event. 'per-event' may run any number of times. */
type Timing = 'same-phase' | 'once-later' | 'per-event';

export function timingOf(program: Program, edge: CallEdge): Timing {
  if (edge.label !== 'callback') return 'same-phase';
  const name = edge.unit.callName(edge.call);
  if (name === 'then' || isReadyCallback(program, edge) || runsCallbackInline(program, edge)) return 'same-phase';
  return name === 'once' || name === 'setTimeout' ? 'once-later' : 'per-event';
}

/** `app.listen(port, callback)`, `connection.once('open', callback)`: it runs once, when a server or a connection is ready. */
export function isReadyCallback(program: Program, edge: CallEdge): boolean {
  const { unit, call, label, target } = edge;
  const facts = startupCallbacks.find(({ method }) => method === unit.callName(call));
  if (label !== 'callback' || facts === undefined) return false;
  if (facts.events !== undefined) return facts.events.includes(String(literalAt(unit, argumentId(call, 0))));
  const known = libraryCallees(program, edge);
  // `sql.listen(channel, (message) => …)` is a subscription.
  if (known.length > 0) return known.every(({ operation }) => operation.is !== 'remote-call');
  const [first] = factsOf(target)?.parameters ?? [];
  return first === undefined || ERROR_FIRST_PARAMETER.test(first.name ?? '');
}
