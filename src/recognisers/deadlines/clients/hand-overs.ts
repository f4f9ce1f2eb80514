/** Finds the clients that are handed to a package which catches no failed command, as in `new Emitter(redis)`. */
import { operationsIn, unitsInScope } from '../../../link/callgraph/index.ts';
import { REQUEST_PARAMETER } from '../../../link/heuristics/index.ts';
import { rootOf, type CallEvent, type FileUnit, type ValueId } from '../../../link/ir/index.ts';
import { defineQuery, programOrFile } from '../../../link/query/index.ts';
import { absent, argument, passedValues, possibleValuesOf, type Abstract, type CallRef, type Program } from '../../../link/values/index.ts';
import { clientOf, type Client } from '../model/client.ts';
import { inEachCallerFrame } from './client-arguments.ts';

/** The clients that an argument may be. A copy such as `redis.duplicate()` inherits the timeout, so it stands for its original. */
export function clientsHandedOver(program: Program, ref: CallRef, position: number): readonly Client[] {
  return [ref, ...inEachCallerFrame(program, ref, ref.call.arguments[position]?.value)].flatMap((call) =>
    clientsIn(program, argument(program, call, position) ?? absent),
  );
}

/** The clients of each such argument in the program. An empty list stands for one that could not be traced, and so may be any. */
export const uncaughtHandOvers = defineQuery(
  (program: Program, from: FileUnit): readonly (readonly Client[])[] =>
    unitsInScope(program, from).flatMap((unit) =>
      operationsIn(program, unit, 'client').flatMap(({ call, callee }) =>
        (callee.operation.uncaughtOn ?? []).map((position) => clientsHandedOver(program, { unit, call }, position)),
      ),
    ),
  { key: programOrFile },
);

/** The creations of the clients in `req.redis = redis` and `app.locals.redis = redis`. Routes send commands on them that are not traced. */
export const clientsGivenToRoutes = defineQuery(
  (program: Program, from: FileUnit): ReadonlySet<CallEvent> => {
    const stored = unitsInScope(program, from).flatMap((unit) =>
      [...unit.index.memberWrites]
        .filter(([holder]) => isSeenByRoutes(unit, holder))
        .flatMap(([, writes]) => writes.flatMap(({ event: { value: id } }) => (id === undefined ? [] : program.evaluate({ unit, id })))),
    );
    return new Set(stored.flatMap((value) => clientsIn(program, value)).map(({ creation }) => creation.call));
  },
  { key: programOrFile },
);

function isSeenByRoutes(unit: FileUnit, holder: ValueId): boolean {
  const root = rootOf(unit.facts, holder);
  const isRequest = unit.value(root)?.kind === 'parameter' && REQUEST_PARAMETER.test(unit.identifier(root) ?? '');
  return isRequest || unit.identifier(holder) === 'locals';
}

function clientsIn(program: Program, value: Abstract): readonly Client[] {
  return possibleValuesOf(value)
    .flatMap((one) => (one.is === 'parameter' ? passedValues(program, one).flat() : [one]))
    .flatMap((one) => (one.is === 'library' ? (clientOf(program, one) ?? []) : []));
}
