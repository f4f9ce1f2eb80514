/** Writes to two tables, or to a table and a service, that share no transaction. */
import { cannotFollow } from '../../link/ir/dominance.ts';
import { sourcesOf } from '../../link/dataflow/index.ts';
import { enclosingCallbackCalls, functionArguments } from '../../link/ir/calls.ts';
import { parameterIds } from '../../link/ir/functions.ts';
import { ALIAS } from '../../link/ir/operands.ts';
import type { CallRef } from '../../link/values/abstract.ts';
import type { CallEvent } from '../../extract/file-facts.ts';
import type { Program } from '../../link/values/program.ts';
import { isInBatch } from '../../models/side-effects/duplicate-check.ts';
import { repeatedWriteOf } from '../../models/side-effects/harm.ts';
import { connectionOf, runsOn } from '../../models/side-effects/holds/connections.ts';
import { connectionOfHold, sessionHeldAt, sessionHoldsAt } from '../../models/side-effects/holds/session-holds.ts';
import { runsOnFailure } from '../../models/side-effects/idempotency/effect-order.ts';
import { databaseFunctionOf } from '../../models/side-effects/statements/postgrest.ts';
import { tableKey } from '../../models/side-effects/statements/table.ts';
import { isStore } from '../updates/index.ts';
import { quoted, serviceShown } from './names.ts';
import type { Row, RowFinder } from './row.ts';
import type { Host } from './served-code.ts';
import { highest, stakesOf } from './stakes.ts';
import { at, writes, type Step } from './steps.ts';
import { tableShown } from './tables.ts';

interface Write extends Step {
  readonly name: string;
  readonly isTable: boolean;
  readonly weight: number;
}

export const separateWritesIn: RowFinder = (program, unit, code) => code.hostsIn(unit).flatMap((host) => separateWrites(program, host));

function separateWrites(program: Program, host: Host): readonly Row[] {
  const all = host.steps().flatMap((step) => (runsOnFailure(step) ? [] : (writeOf(program, step) ?? [])));
  const distinct = [...new Map(all.map((one) => [`${String(one.site.call.id)} ${one.name} ${String(one.weight)}`, one])).values()];
  const pairs = distinct.flatMap((a, index) =>
    distinct
      .slice(index + 1)
      .filter((b) => (a.isTable || b.isTable) && tableKey(a.name) !== tableKey(b.name) && canFollow(host, a.site.call, b.site.call))
      .filter((b) => !a.isTable || !b.isTable || !shareTransaction(program, host, a, b))
      .map((b) => [a, b] as const),
  );
  const [best] = pairs.toSorted((x, y) => y[0].weight + y[1].weight - x[0].weight - x[1].weight);
  if (best === undefined) return [];
  const involved = [...new Set(pairs.flat())];
  const count = new Set(involved.map(({ name }) => tableKey(name))).size;
  const [first, second] = best.map(
    ({ name, isTable }, index) => `${isTable ? (index > 0 && best[0].isTable ? '' : 'writes ') : 'calls '}${quoted(name)}`,
  );
  return [
    {
      kind: 'separate-writes',
      text: `${quoted(host.name)} ${first ?? ''} and ${second ?? ''} with no common transaction.`,
      location: at(best[0].site),
      also: [best[1], ...involved].map(({ site }) => at(site)),
      owner: host.fn,
      stakes: highest(involved.map((step) => stakesOf(program, step))),
      weight: Math.min(count, 5) + best[0].weight + best[1].weight - Math.min(...best.map(({ hops }) => hops.length)),
    },
  ];
}

function writeOf(program: Program, step: Step): Write | undefined {
  const { effect } = step;
  const procedure = databaseFunctionOf(program, effect);
  if (!writes(effect) && procedure === undefined) return undefined;
  const { kind } = repeatedWriteOf(program, step);
  const weight = kind === 'payment' ? 4 : kind === 'credit' ? 3 : 1;
  if (kind === 'incidental') return undefined;
  if (procedure !== undefined) return kind === 'credit' ? { ...step, name: procedure, isTable: true, weight } : undefined;
  const table = tableShown(program, effect);
  if (table !== undefined) return { ...step, name: table, isTable: true, weight: weight + 0.5 };
  const { category } = effect.callee.library;
  if (isStore(effect) || category === 'lock') return undefined;
  // Many POSTs only ask a question.
  const hasEffect = kind !== 'other' || ['queue', 'broker', 'cloud'].includes(category) || effect.operation !== 'send';
  return hasEffect ? { ...step, name: serviceShown(step), isTable: false, weight } : undefined;
}

/** Two calls in callbacks are compared at the calls that receive those. */
function canFollow({ unit, fn }: Host, a: CallEvent, b: CallEvent): boolean {
  const [first = [], second = []] = [a, b].map((call) => [call, ...enclosingCallbackCalls(unit, call, fn.id)]);
  const x = first.find((one) => second.some((other) => other.function === one.function));
  const y = second.find((other) => other.function === x?.function);
  return a !== b && x !== undefined && y !== undefined && (x === y || !cannotFollow(unit, x, y));
}

/** `Order.query(trx)`, whose argument `connectionOf` does not know as a connection. */
function isGivenHandle({ unit, call }: CallRef, opening: CallEvent): boolean {
  const lent = functionArguments(unit, opening).flatMap((id) => parameterIds(unit, id));
  const { ids } = sourcesOf(unit, call.result, {
    edges: [...ALIAS, 'argument', 'receiver', 'property'],
    barrier: (value) => value.span[0] < call.span[0] && value.kind === 'result',
  });
  return ids.some((id) => id === opening.result || lent.includes(id));
}

function shareTransaction(program: Program, { unit, fn }: Host, a: Write, b: Write): boolean {
  if (isInBatch(a) && isInBatch(b)) return true;
  const [first = [], second = []] = [a, b].map(({ site }) =>
    [site, ...enclosingCallbackCalls(unit, site.call, fn.id).map((call) => ({ unit, call }))]
      .flatMap((ref) => sessionHoldsAt(program, ref))
      .filter(({ kind }) => kind === 'transaction'),
  );
  if (first.length + second.length === 0)
    return [a, b].every(({ site }) => sessionHeldAt(program, site, ({ kind }) => kind === 'transaction') !== 'none');
  return first.some(
    (hold) =>
      second.some((other) => other.at.call === hold.at.call) &&
      (('isImplicit' in hold && hold.isImplicit !== undefined) ||
        [a, b].every(
          ({ effect, site }) =>
            isGivenHandle(site, hold.at.call) || runsOn(connectionOf(program, effect.ref), connectionOfHold(program, hold)) !== 'no',
        )),
  );
}
