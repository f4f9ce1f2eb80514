/** Finds writes whose version is meant as a guard, but cannot reject a stale write. A version that is merely raised is no guard. */
import { sourcesOf } from '../../link/dataflow/index.ts';
import { VERSION_COLUMN, VERSION_NAME } from '../../link/heuristics/index.ts';
import { ALIAS, guardsUpTo, literalAt, type CallEvent, type FileUnit } from '../../link/ir/index.ts';
import type { VersionFault } from '../../link/program-facts.ts';
import type { Program, Ref } from '../../link/values/index.ts';
import {
  columnTestsOf,
  heldProtectionOf,
  isWrite,
  mayBeSameStore,
  normaliseColumnName,
  sideEffectsAt,
} from '../../models/side-effects/index.ts';
import type { Assignment, SideEffect } from '../../models/side-effects/index.ts';
import { lockedAt } from '../locks/index.ts';
import { originsOf, type Origin } from './origins.ts';
import { isSameRecord } from './same-record.ts';
import { updatesOf } from './sites.ts';

export function versionFaultsIn(program: Program, unit: FileUnit): readonly { readonly call: CallEvent; readonly fault: VersionFault }[] {
  if (!mentionsVersion(unit)) return [];
  const writes = unit.facts.calls
    .flatMap((call) => sideEffectsAt(program, { unit, call }, ({ library }) => library.category === 'database'))
    .filter((effect) => isWrite(effect) && effect.statement.verb !== 'delete' && effect.statement.condition.length > 0);
  return writes.flatMap((write) => {
    const { call } = write.ref;
    const fault = faultOf(program, write, writes);
    if (fault === undefined || write.guard !== 'none') return [];
    return updatesOf(program, unit).some(({ location }) => location.start.offset === call.span[0]) ? [] : { call, fault };
  });
}

/** A cheap filter. */
function mentionsVersion({ index }: FileUnit): boolean {
  return (
    index.texts.some((text) => VERSION_NAME.test(text)) ||
    index.objects.some(({ members }) => members.some((member) => member.kind === 'property' && isVersion(member.key)))
  );
}

/** A status or a token can guard a write too, but is also written and tested for other reasons. */
function isVersion(name: string): boolean {
  const column = normaliseColumnName(name);
  return VERSION_COLUMN.test(column) && VERSION_NAME.test(column);
}

function versionWrittenBy({ assignments }: SideEffect): Assignment | undefined {
  return assignments.find(({ column }) => isVersion(column));
}

function faultOf(program: Program, write: SideEffect, writesOfFile: readonly SideEffect[]): VersionFault | undefined {
  const tests = columnTestsOf(program, write).filter(({ column }) => isVersion(column));
  const [test] = tests;
  if (test === undefined) return reliesOnUntestedVersion(program, write) ? 'version-not-tested' : undefined;
  if (tests.length > 1 || test.operand === undefined || program.evaluate(test.operand).is === 'constant') return undefined;
  if (test.relation === 'above' && test.stores === 'other') return 'version-lower-bound';
  if (test.relation !== 'equal' || test.stores !== 'nothing') return undefined;
  // In `WHERE name = $1 AND version = $2` the version may be part of the key. An id or an upsert's conflict selects the row without it.
  const selectsRow = write.statement.verb === 'insert' || write.filter.some(({ column }) => column === 'id');
  // A write of derived data may only need to notice the edits that another statement makes.
  const isRaisedElsewhere = writesOfFile.some((other) => mayBeSameStore(other.resource, write.resource) && versionWrittenBy(other));
  return selectsRow && !isRaisedElsewhere ? 'version-not-raised' : undefined;
}

/** The write sets the version, after comparing the stored one in code or from a version that its caller passes. */
function reliesOnUntestedVersion(program: Program, write: SideEffect): boolean {
  const version = versionWrittenBy(write);
  if (version === undefined) return false;
  const compared = versionsComparedBefore(program, write);
  if (compared.length === 0) return version.values.some(isParameterPlusOne);
  const { ref } = write;
  return compared.every(({ read }) => heldProtectionOf(program, { site: ref, read, write: ref }, lockedAt) === 'none');
}

/** The reads in `if (stored.version !== base) return`. */
function versionsComparedBefore(program: Program, effect: SideEffect): readonly Origin[] {
  const { unit, call } = effect.ref;
  const tests = guardsUpTo(unit, call, call.function).map(({ test }) => test);
  return sourcesOf(unit, tests, { edges: [...ALIAS, 'unary'] })
    .values.flatMap((value) => (value.kind === 'binary' && /^[!=]==?$/.test(value.operator) ? [[value.left, value.right]] : []))
    .filter((sides) => sides.every((id) => !['constant', 'undefined'].includes(program.evaluate({ unit, id }).is)))
    .flat()
    .flatMap((id) =>
      originsOf(program, { unit, id }).filter(
        ({ read, path }) => isVersion(path.at(-1) ?? '') && isSameRecord(program, read, { effect, value: { unit, id } }) !== false,
      ),
    );
}

function isParameterPlusOne({ unit, id }: Ref): boolean {
  const sum = unit.value(id);
  return sum?.kind === 'binary' && sum.operator === '+' && literalAt(unit, sum.right) === 1 && unit.value(sum.left)?.kind === 'parameter';
}
