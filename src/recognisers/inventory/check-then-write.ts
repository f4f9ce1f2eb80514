/** A read of a table that decides a later insert into it, or an update that does not repeat the check. */
import { UPSERT_METHOD } from '../../link/heuristics/lock-queries.ts';
import { whereClause } from '../../link/sql/clauses.ts';
import { directCalls } from '../../link/ir/calls.ts';
import { cannotFollow } from '../../link/ir/dominance.ts';
import { conditionsKnownAt, guardsUpTo } from '../../link/ir/guards.ts';
import type { CallRef, Ref } from '../../link/values/abstract.ts';
import type { Program } from '../../link/values/program.ts';
import { isQuantityName } from '../../models/money/index.ts';
import { isNoise } from '../../models/side-effects/harm.ts';
import { knownCallPath } from '../../models/side-effects/holds/hold-order.ts';
import { heldProtectionOf } from '../../models/side-effects/holds/protection.ts';
import { databaseLockAt } from '../../models/side-effects/holds/session-commands.ts';
import { sessionHeldAt } from '../../models/side-effects/holds/session-holds.ts';
import { pathOf, runsOnFailure } from '../../models/side-effects/idempotency/effect-order.ts';
import { filterOf } from '../../models/side-effects/statements/filter.ts';
import type { Access } from '../../models/side-effects/statements/operation.ts';
import { normaliseColumnName } from '../../models/side-effects/statements/statement.ts';
import { tableKey } from '../../models/side-effects/statements/table.ts';
import { isDeduplicatedByUniqueKey } from '../../models/unique-keys.ts';
import { lockedAt } from '../locks/index.ts';
import { assertedBy, isStatusName } from '../races/index.ts';
import { isVersionedEntity, originsOf, writesAt } from '../updates/index.ts';
import { hasDeclaredKey } from './declared-keys.ts';
import { quoted } from './names.ts';
import type { Row, RowFinder } from './row.ts';
import type { Host } from './served-code.ts';
import { highest, stakesOf } from './stakes.ts';
import { at, writes, type Step } from './steps.ts';
import { readOfRecord, tableShown } from './tables.ts';

/** The members in which drivers wrap rows, or count them. They are no columns. */
const RESULT_WRAPPERS: readonly string[] = [
  'rows',
  'data',
  'rowCount',
  'count',
  'length',
  'Item',
  'Items',
  'recordset',
  'results',
  'dataValues',
];

const NO_LOCKS: readonly string[] = ['transaction', 'level', 'write', 'end', 'watch', 'unwatch'];

interface Check {
  readonly read: Access;
  readonly site: CallRef;
  /** Undefined if only the presence or number of rows is tested. */
  readonly field: string | undefined;
}

export const checksThenWritesIn: RowFinder = (program, unit, code) => code.hostsIn(unit).flatMap((host) => checksThenWrites(program, host));

function checksThenWrites(program: Program, host: Host): readonly Row[] {
  const steps = host.steps();
  const keyOf = ({ effect }: Step): string => tableKey(tableShown(program, effect) ?? '');
  const reads = steps.filter(({ effect }) => effect.operation === 'read');
  if (reads.length === 0) return [];
  return steps
    .filter((step) => writes(step.effect) && step.effect.operation !== 'delete' && !runsOnFailure(step))
    .flatMap((write) => {
      const shown = tableShown(program, write.effect);
      if (shown === undefined || isNoise(program, write)) return [];
      const own = checksBefore(
        program,
        host,
        write,
        reads.filter((read) => keyOf(read) === tableKey(shown)),
      );
      if (own.length === 0) return [];
      const { operation, statement } = write.effect;
      const isInsert =
        operation === 'insert' ||
        (operation === 'unknown' && statement.verb === 'insert' && readOfRecord(program, write.effect) === undefined);
      const found = isInsert ? insertAfter(program, own, write) : updateAfter(program, own, write);
      if (found === undefined || isLocked(program, found.check, write)) return [];
      const { check, column, strength } = found;
      const later = steps.filter((one) => one.site.call.span[1] > check.site.call.span[1] && writes(one.effect) && !runsOnFailure(one));
      return {
        kind: 'check-then-write' as const,
        text:
          column === undefined
            ? `${quoted(host.name)} checks ${quoted(shown)}, then inserts separately; no lock or unique key seen.`
            : `${quoted(host.name)} checks ${quoted(`${shown}.${column}`)}, then updates without that condition; no lock seen.`,
        location: at(write.site),
        also: [at(check.site), at(check.read.ref), at(write.effect.ref)],
        owner: host.fn,
        stakes: highest((strength > 0 ? later : [write]).map((step) => stakesOf(program, step))),
        weight: strength * 4 + Math.min(3, new Set(later.map(keyOf)).size),
      };
    });
}

/** The reads, in an earlier call of the host, that a test on the way to the write depends on. */
function checksBefore(program: Program, host: Host, write: Step, reads: readonly Step[]): readonly Check[] {
  const earlier = reads.filter(({ site: { call } }) => call !== write.site.call && call.span[1] <= write.site.call.span[1]);
  if (earlier.length === 0) return [];
  const path = pathOf(write).slice(pathOf(write).indexOf(write.site));
  const tests = path.flatMap((ref, index) => testsBefore(program, ref, index === 0 ? host.fn.id : ref.call.function));
  return tests
    .flatMap((test) => originsOf(program, test, [], true))
    .flatMap(({ read, path: members, change }) => {
      const { operation } = read.callee;
      const isError =
        operation.is === 'remote-call' && members.some((name) => operation.failureIn?.includes(name) === true && name === members[0]);
      const callers = new Set(knownCallPath(read.ref).map(({ call }) => call));
      const site = earlier.find((one) => one.effect.ref.call === read.ref.call && callers.has(one.site.call))?.site;
      if (site === undefined || isError || change === 'remote') return [];
      const field = members.find((name) => !RESULT_WRAPPERS.includes(name) && name !== '*' && Number.isNaN(Number(name)));
      return { read, site, field };
    });
}

function testsBefore(program: Program, { unit, call, frame }: CallRef, root: number): readonly Ref[] {
  const guards = [...guardsUpTo(unit, call, root).map(({ test }) => test), ...conditionsKnownAt(unit, call).map(({ value }) => value)];
  const asserted = [...new Set([call.function, root])]
    .flatMap((id) => directCalls(unit, id))
    .filter((one) => one.span[1] <= call.span[0] && (one.function !== call.function || !cannotFollow(unit, one, call)))
    .flatMap((one) => assertedBy(program, { unit, call: one, frame }).map(({ ref }) => ref));
  return [...[...new Set(guards)].map((id) => ({ unit, id, frame })), ...asserted];
}

type Found = { readonly check: Check; readonly column?: string; readonly strength: number } | undefined;

const columnsTested = (program: Program, access: Access): readonly string[] => [
  ...filterOf(program, access).map(({ column }) => column),
  ...access.statement.condition.map(({ name }) => normaliseColumnName(name)),
];

function insertAfter(program: Program, checks: readonly Check[], { effect }: Step): Found {
  if (effect.guard === 'unique-key' || isDeduplicatedByUniqueKey(program, effect.ref, effect.resource.table)) return undefined;
  // A row that is looked up by its id is a parent or a template of the new one.
  const check = checks.find(({ read }) => {
    const columns = columnsTested(program, read);
    if (hasDeclaredKey(program, read.ref.unit, tableShown(program, effect) ?? '', columns)) return false;
    return columns.length === 0 ? !/ById$|ByPk$/.test(read.callee.name) : !columns.includes('id');
  });
  return check && { check, strength: 1 };
}

function updateAfter(program: Program, checks: readonly Check[], { effect, site }: Step): Found {
  const saved = [site, effect.ref].flatMap((ref) => writesAt(program, ref));
  const names = [
    ...effect.assignments.map(({ column }) => column),
    ...effect.statement.written.map(({ name }) => name),
    ...saved.flatMap(({ field }) => field ?? []),
  ];
  const written = new Set(names.map(normaliseColumnName));
  const filtered = new Set([
    ...columnsTested(program, effect),
    ...whereClause(effect.statement.sql ?? '')
      .split(/\W+/)
      .map(normaliseColumnName),
  ]);
  if (effect.guard === 'version' || checks.some(({ read }) => saved.some((one) => isVersionedEntity(program, read, one)))) return undefined;
  const isUpsert = effect.statement.verb === 'insert' || UPSERT_METHOD.test(effect.callee.name);
  const candidates = checks.flatMap((check) => {
    // Without a field, the read's own filter is the check: `findOne({ id, status: 'open' })`.
    const inFilter = columnsTested(program, check.read).filter((column) => written.has(column) && (isStatusName(column) || !isUpsert));
    return (check.field === undefined ? inFilter : [check.field]).flatMap((column) => {
      const key = normaliseColumnName(column);
      const isState = isStatusName(column) || isQuantityName(column);
      if (key === 'id' || (!written.has(key) && !isState)) return [];
      return {
        check,
        column: names.find((name) => name !== key && normaliseColumnName(name) === key) ?? column,
        isRepeated: filtered.has(key),
        strength: Number(written.has(key)) * (isState ? 2 : 1),
      };
    });
  });
  if (candidates.some(({ isRepeated, strength }) => isRepeated && strength > 0)) return undefined;
  return candidates.filter(({ isRepeated }) => !isRepeated).sort((a, b) => b.strength - a.strength)[0];
}

function isLocked(program: Program, { read }: Check, { site, effect }: Step): boolean {
  return (
    databaseLockAt(program, read.ref) !== undefined ||
    lockedAt(program, site) !== 'none' ||
    sessionHeldAt(program, site, ({ kind }) => !NO_LOCKS.includes(kind)) !== 'none' ||
    heldProtectionOf(program, { site, read, write: effect.ref }, lockedAt) !== 'none'
  );
}
