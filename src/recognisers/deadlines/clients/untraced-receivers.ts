/** Decides which clients can be the receiver of a call that the evaluator traced to none. */
import { callersOf, unitsMentioning } from '../../../link/callgraph/index.ts';
import { forwardSlice } from '../../../link/dataflow/index.ts';
import { callsIncludingCallbacks, isAmong, isAwaited, isDropped, type FileUnit, type Use, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { absent, argument, callees, possibleValuesOf, variableNamesOf } from '../../../link/values/index.ts';
import type { Abstract, CallRef, Program } from '../../../link/values/index.ts';
import { clientOf, type Client } from '../model/client.ts';
import { isAssignedToMember } from '../model/syntax.ts';

/** The clients that are passed for `client` in `(client: AxiosInstance) => client.get(url)`. Empty unless all of them are known. */
export function passedReceivers(program: Program, { unit, call }: CallRef): readonly Client[] {
  const receiver = unit.receiver(call);
  if (receiver?.kind !== 'parameter') return [];
  const taker = unit.passedTo(receiver.function);
  // `argumentsFromCallers` would leave out a caller that passes nothing.
  const passed =
    taker === undefined
      ? callersOf(program, { unit, function: receiver.function }).map((caller) => argument(program, caller, receiver.index) ?? absent)
      : passedToCallback(program, { unit, call: taker.call }, taker.position, receiver.index);
  const clients = passed.flatMap(possibleValuesOf).map((value) => (value.is === 'library' ? clientOf(program, value) : undefined));
  return clients.every((client) => client !== undefined) ? clients : [];
}

/** What the function that `taker` calls passes at `index` to its callback at `position`. */
function passedToCallback(program: Program, taker: CallRef, position: number, index: number): readonly Abstract[] {
  return callees(program, taker).flatMap((callee) => {
    if (callee.is !== 'function') return [absent];
    const { unit, function: id } = callee.fn;
    const callback = unit.function(id)?.parameters[position]?.value;
    const frame = program.frame(callee.fn, taker);
    return callsIncludingCallbacks(unit, id)
      .filter((call) => call.callee === callback)
      .map((call) => argument(program, { unit, call, frame }, index) ?? absent);
  });
}

/** Whether the client is held in a variable and only called, in its own file and in those that import it. No other code can get it. */
export function isConfined(program: Program, { unit, call }: CallRef): boolean {
  return isConfinedValue(program, unit, call.result);
}

const isConfinedValue = defineQuery(
  (program: Program, unit: FileUnit, id: ValueId): boolean => {
    const names = variableNamesOf(unit, id).length > 0 ? exportsIfOnlyCalled(program, unit, [id]) : undefined;
    if (names === undefined || names.includes('default')) return false;
    return names.every((name) =>
      unitsMentioning(program, unit, name).every((user) => exportsIfOnlyCalled(program, user, readsOf(user, name))?.length === 0),
    );
  },
  { initial: false, variant: (_program, _unit, id) => id },
);

/** Names are compared, so that a re-export hides no use. */
export function readsOf({ facts }: FileUnit, name: string): readonly ValueId[] {
  return facts.values.flatMap((value, id) =>
    (value.kind === 'import' && value.name === name) || (value.kind === 'member' && value.property === name) ? id : [],
  );
}

/** The names under which the file exports the values. Undefined if it stores them or hands them on. */
function exportsIfOnlyCalled(program: Program, unit: FileUnit, starts: readonly ValueId[]): readonly string[] | undefined {
  const { ids, ends } = forwardSlice(program, unit, starts, { edges: ['same', 'object'] });
  const { classes, exports } = unit.facts;
  const isStored =
    classes.some(({ fields }) => fields.some(({ initialiser }) => isAmong(initialiser, ids))) ||
    [...ids].some((id) => isAssignedToMember(unit, id));
  if (isStored || !ends.every((use) => handsNothingOut(program, unit, use))) return undefined;
  return exports.flatMap((entry) => ('value' in entry && ids.has(entry.value) ? ('name' in entry ? entry.name : 'default') : []));
}

/** True for `pool.query(…)` and `pool.end()`, and false for `pool.connect()`, whose result is a connection. */
function handsNothingOut(program: Program, unit: FileUnit, use: Use): boolean {
  if (use.as !== 'callee') return use.as === 'test' || use.as === 'operand';
  return callees(program, { unit, call: use.call }).every((callee) =>
    callee.is === 'operation'
      ? callee.operation.is === 'remote-call' && (callee.operation.returns === undefined || callee.library.category === 'http')
      : isDropped(use.call) || isAwaited(use.call),
  );
}
