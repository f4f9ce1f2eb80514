/** A job or a retry that fails runs again from its start, and so repeats the writes that it made before the call. */
import { search } from '../../../link/dataflow/index.ts';
import { RETRY_HELPER_NAME } from '../../../link/heuristics/index.ts';
import { cannotFollow, contains, enclosing, groupBy, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { libraryCalleeOf, type CallRef, type Program } from '../../../link/values/index.ts';
import { arrayCallbackOf, callsRunNow, endOfWait } from '../../../models/calls/index.ts';
import { sideEffectsOfCalls } from '../../../models/side-effects/index.ts';
import { hazardAt, type Hazard } from '../model/hazard.ts';
import { usesOfFunction } from './function-uses.ts';

/** One link in a chain of callers: the function `id` makes `call`, which leads to `callee` or is the remote call itself. */
export interface Link extends CallRef {
  readonly id: ValueId;
  readonly callee?: { readonly unit: FileUnit; readonly id: ValueId } | undefined;
}

/** The first write that a job or retry makes on its way to the remote call. A call that is not resolved may be one. */
export function repeatedWriteOn(program: Program, links: readonly Link[]): Hazard | undefined {
  const keyOf = ({ unit, id }: NonNullable<Link['callee']>): string => `${unit.path} ${id}`;
  const byFunction = groupBy(links, keyOf);
  const writeBefore = (link: Link): CallRef | undefined => callsBefore(link).find((earlier) => mayWrite(program, earlier));
  const { match } = search(
    links.filter((link) => runsAgain(program, link)),
    {
      next: ({ callee }) => (callee && byFunction.get(keyOf(callee))) ?? [],
      matches: (link) => writeBefore(link) !== undefined,
    },
  );
  const write = match && writeBefore(match);
  return write && hazardAt('no-repeated-write', write.unit, write.call.span);
}

function runsAgain(program: Program, { unit, id }: Link): boolean {
  const { hosts, registrations } = usesOfFunction(program, unit, id);
  const retries = (host: CallRef): boolean =>
    libraryCalleeOf(program, host)?.operation.is === 'retry' || RETRY_HELPER_NAME.test(host.unit.callName(host.call));
  return registrations.some(({ entry }) => entry.by !== 'request') || hosts.some(retries);
}

/** The calls of the same function that may have started when this one fails: earlier ones, those beside it, and an earlier round's. */
function callsBefore({ unit, call }: CallRef): readonly CallRef[] {
  const loop = enclosing(unit, call).find(({ region }) => region.kind === 'loop')?.region;
  const rounds = loop?.span ?? (arrayCallbackOf(unit, call) && call.span);
  const mayBeEarlier = (other: CallEvent): boolean => {
    if (rounds !== undefined && contains(rounds, other.span)) return true;
    if (other === call || other.span[1] > endOfWait(call)) return false;
    // The callback that leads to the remote call is a link of its own.
    return other.function === call.function ? !cannotFollow(unit, other, call) : !contains([call.calleeSpan[1], call.span[1]], other.span);
  };
  return callsRunNow(unit, call.function)
    .filter(mayBeEarlier)
    .map((other) => ({ unit, call: other }));
}

function mayWrite(program: Program, ref: CallRef): boolean {
  const { effects, complete } = sideEffectsOfCalls(program, [ref]);
  return !complete || effects.some(({ effect }) => effect.operation !== 'read');
}
