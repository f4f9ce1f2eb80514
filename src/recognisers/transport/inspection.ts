/** Recognises a connection that only reads the server's certificate. It must accept an invalid one to report on it. */
import { transport } from '../../catalog/index.ts';
import { forwardSlice } from '../../link/dataflow/index.ts';
import { argumentId, callsWithin, defineLookup, functionArguments, nodesIn, parameterIds, usesOfValue } from '../../link/ir/index.ts';
import type { CallEvent, FileUnit, ObjectLiteral, Use, ValueId } from '../../link/ir/index.ts';
import { exportNamed, textOf, type Program } from '../../link/values/index.ts';

const { inspection } = transport;

/** Whether every connection with these options reads the certificate, and neither sends nor receives data. */
export function onlyInspectsCertificate(program: Program, unit: FileUnit, options: ObjectLiteral): boolean {
  const { ids, ends } = forwardSlice(program, unit, options.id, { edges: ['same'] });
  return (
    ends.length > 0 &&
    !mayEscape(unit, ids) &&
    ends.every((use) => use.as === 'argument' && connectsWithoutData(unit, use.call, options) && isOnlyInspected(program, unit, use.call))
  );
}

/** `tls.connect(…)`, or an HTTPS request with no path, headers or credentials. */
function connectsWithoutData(unit: FileUnit, call: CallEvent, { id, members }: ObjectLiteral): boolean {
  const exportOf = (module: string): string | undefined =>
    exportNamed(unit, call.callee, module) ?? exportNamed(unit, call.callee, `node:${module}`);
  if (exportOf('tls') === 'connect') return true;
  if (!['request', 'get'].includes(exportOf('https') ?? '') || argumentId(call, 0) !== id || unit.index.memberWrites.has(id)) return false;
  return members.every(
    (one) => one.kind === 'property' && (inspection.requestOptions.has(one.key) || textOf(unit.value(one.value)) === '/'),
  );
}

function isOnlyInspected(program: Program, unit: FileUnit, connect: CallEvent): boolean {
  // A named listener from elsewhere could use the response.
  const last = unit.argument(connect, -1);
  if (last?.kind !== 'function' && last?.kind !== 'object') return false;
  const responses = functionArguments(unit, connect).flatMap((callback) => parameterIds(unit, callback));
  const { ids, ends } = forwardSlice(program, unit, [connect.result, ...responses], {
    edges: ['same'],
    follow: (use) => sameConnection(unit, use),
  });
  const reads = (names: ReadonlySet<string>, use: Use): boolean => use.as === 'object' && names.has(String(use.property));
  return (
    ends.some((use) => reads(inspection.certificate, use)) &&
    ends.every((use) => use.as === 'test' || use.as === 'operand' || reads(inspection.certificate, use) || reads(inspection.state, use)) &&
    !mayEscape(unit, ids) &&
    !callsWithin(unit, connect.function).some((call) => transfersThroughThis(unit, call))
  );
}

/** `response.socket`, and the result of a chainable method that transfers no data. */
function sameConnection(unit: FileUnit, use: Use): readonly ValueId[] | undefined {
  if (use.as !== 'object') return undefined;
  if (inspection.socket.has(String(use.property))) return [use.by];
  const uses = usesOfValue(unit, use.by);
  const results = uses.flatMap((one) => (one.as === 'callee' && transfersNothing(unit, one.call) ? one.call.result : []));
  return results.length === uses.length ? results : undefined;
}

function transfersNothing(unit: FileUnit, call: CallEvent): boolean {
  const name = unit.callName(call);
  const first = unit.argument(call, 0);
  if (name === 'on' || name === 'once') return inspection.events.has(textOf(first) ?? '');
  return name === 'end' ? first === undefined || first.kind === 'function' : inspection.controls.has(name);
}

/** In a listener, `this` is the socket. */
function transfersThroughThis(unit: FileUnit, call: CallEvent): boolean {
  const receiver = unit.receiver(call);
  return receiver?.kind === 'this' && receiver.class === undefined && !transfersNothing(unit, call);
}

/** The index of uses has no assignments to members and no exports. */
function mayEscape(unit: FileUnit, ids: ReadonlySet<ValueId>): boolean {
  return [...ids].some((id) => escapesOf(unit, id).length > 0);
}

const escapesOf = defineLookup<ValueId | undefined, true>(({ functions, exports }, add) => {
  for (const node of functions.flatMap(({ body }) => nodesIn(body))) {
    if (node.kind === 'yield' || (node.kind === 'write' && node.target.kind === 'member')) add(node.value, true);
  }
  for (const exported of exports) if ('value' in exported) add(exported.value, true);
});
