/** Describes a remote call and its path for a finding. */
import { locate, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { LeavingCall, Related } from '../../link/program-facts.ts';
import { calleeText, libraryRef, type Program } from '../../link/values/index.ts';
import type { Outgoing } from './outgoing.ts';

/** The call path that ends in the remote call. Reports show its start, and `explain --finding` shows all of it. */
export function describeCallPath({ ref, hops }: Outgoing): readonly Related[] {
  return [...hops, ref].map(({ unit, call }) => ({ location: locate(unit, call.span), message: `calls ${calleeText(unit, call)}` }));
}

/** Describes `call` for a finding, with the remote call `found` that it leads to and the path between them. */
export function describeOutgoingCall(program: Program, unit: FileUnit, call: CallEvent, found: Outgoing): LeavingCall {
  const { ref, callee } = found;
  const { operation } = callee;
  return {
    location: locate(unit, call.span),
    callee: calleeText(unit, call),
    reaches: { callee: calleeText(ref.unit, ref.call), library: libraryRef(program, callee.library, ref.unit.path, ref.call.callee) },
    ...(operation.is === 'remote-call' && operation.delivers !== undefined ? { delivers: operation.delivers } : {}),
    path: describeCallPath(found).filter(({ location }) => location.path !== unit.path || location.start.offset !== call.span[0]),
  };
}

/** Whether the catalog marks the remote call as a stream, such as a feed or a download. */
export function isStream({ callee: { operation } }: Outgoing): boolean {
  return operation.is === 'remote-call' && operation.stream === true;
}
