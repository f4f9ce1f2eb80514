/** How does a claim reach code that the claiming function does not call? In a job, or as a token. */
import { AGE_COLUMN, STATE_SUFFIX } from '../../../link/heuristics/index.ts';
import { rootOf } from '../../../link/ir/index.ts';
import { limits } from '../../../link/query/index.ts';
import { variableNamesOf, type CallRef, type Program, type Ref } from '../../../link/values/index.ts';
import { callsRunNow } from '../../../models/calls/index.ts';
import { isFromClock } from '../../../models/clock/index.ts';
import { knownEffectsOfCalls, normaliseColumnName } from '../../../models/side-effects/index.ts';
import { jobHandlers } from '../../retries/index.ts';
import type { TableStatement } from '../../tables/index.ts';
import type { ClaimMarks } from './claim-marks.ts';

/** The calls in the handlers of the jobs that these calls enqueue. */
export function callsOfQueuedJobs(program: Program, calls: readonly CallRef[]): readonly CallRef[] {
  return knownEffectsOfCalls(program, calls, limits.claims.helperHops)
    .filter(({ effect }) => effect.callee.library.category === 'queue' && effect.operation !== 'read')
    .flatMap(({ effect }) => jobHandlers(program, effect))
    .flatMap(({ unit, function: id, frame }) => callsRunNow(unit, id).map((call) => ({ unit, call, frame })));
}

/** Whether the write's function has a parameter, or a field of one, named like a value that a claim stores: `report(id, run)`. */
export function receivesToken(program: Program, { claims }: ClaimMarks, write: TableStatement): boolean {
  const tokens = claims.flatMap((claim) => tokenNamesOf(program, claim));
  const { unit, call } = write.ref;
  const received = unit.facts.values.flatMap((_value, id) => {
    const root = unit.value(rootOf(unit.facts, id, ['member']));
    return root?.kind === 'parameter' && root.function === call.function ? namesOf({ unit, id }) : [];
  });
  return received.some((name) => tokens.includes(name) && !write.filter.some(({ column }) => column === name));
}

/** The names of the stored values and their columns. A constant, a status or a time names no holder. */
function tokenNamesOf(program: Program, { assignments }: TableStatement): readonly string[] {
  return assignments.flatMap(({ column, constant, values }) => {
    const name = normaliseColumnName(column);
    const isTime = AGE_COLUMN.test(name) || values.some(({ unit, id }) => isFromClock(program, unit, id));
    return constant !== undefined || isTime || STATE_SUFFIX.test(name) ? [] : [name, ...values.flatMap(namesOf)];
  });
}

function namesOf({ unit, id }: Ref): readonly string[] {
  return [unit.identifier(id) ?? [], variableNamesOf(unit, id)].flat().map(normaliseColumnName);
}
