/** Clients of a vendor that send it nothing. */
import { unitsInScope, unitsMentioning } from '../../link/callgraph/index.ts';
import { forwardSlice } from '../../link/dataflow/index.ts';
import { isAmong, type FileUnit, type Use, type ValueId } from '../../link/ir/index.ts';
import type { CallRef, Program } from '../../link/values/index.ts';
import { senderVerifiedBy } from '../../models/entries/index.ts';
import { readsOf } from '../deadlines/index.ts';
import { namespaceUsesIn } from './whole-uses.ts';

interface Flow {
  readonly unit: FileUnit;
  readonly ends: readonly Use[];
  /** The fields and exports that hold the value. Undefined for a holder that has no name to search for. */
  readonly holders: readonly (string | undefined)[];
}

/** Whether every use of the new client is known, and checks the signature of a webhook. Holders are compared by name. */
export function onlyChecksSignatures(program: Program, { unit, call }: CallRef): boolean {
  const isLocal = ({ unit: user, ends }: Flow): boolean => ends.every((use) => use.as === 'test' || isLocalCheck(user, use));
  const own = flowOf(program, unit, [call.result]);
  const names = own.holders.filter((name) => name !== undefined);
  if (!isLocal(own) || names.length < own.holders.length) return false;
  const reads = names.flatMap((name) => unitsMentioning(program, unit, name).map((user) => flowOf(program, user, readsOf(user, name))));
  const isUsed = [own, ...reads].some(({ ends }) => ends.some((use) => use.as === 'callee'));
  return isUsed && reads.every((flow) => isLocal(flow) && flow.holders.length === 0) && !losesName(program, unit, names);
}

/** One of these exports is exported again under another name, or is in a namespace that is used as a whole. */
function losesName(program: Program, unit: FileUnit, names: readonly string[]): boolean {
  const exported = names.filter((name) => unit.facts.exports.some((one) => 'name' in one && one.name === name));
  const renames = ({ facts }: FileUnit): boolean =>
    facts.exports.some((one) => one.kind === 're-export' && exported.includes(one.from) && one.name !== one.from);
  const handsOn = (user: FileUnit): boolean => namespaceUsesIn(program, user).some(({ of }) => of === unit.path);
  return exported.length > 0 && unitsInScope(program, unit).some((user) => renames(user) || handsOn(user));
}

function isLocalCheck(unit: FileUnit, use: Use): boolean {
  if (use.as !== 'callee') return false;
  const verifiers = senderVerifiedBy({ unit, call: use.call })?.verifiers;
  return verifiers?.every(({ call, keepsClient }) => keepsClient !== true || call !== unit.callName(use.call)) === true;
}

function flowOf(program: Program, unit: FileUnit, starts: readonly ValueId[]): Flow {
  const { ids, ends } = forwardSlice(program, unit, starts, { edges: ['same', 'object'] });
  const { classes, exports } = unit.facts;
  const fields = classes.flatMap((one) => one.fields).filter(({ initialiser }) => isAmong(initialiser, ids));
  const writes = [...unit.index.memberWrites.values()].flat().filter(({ event }) => isAmong(event.value, ids));
  const holders = [
    ...fields.map(({ name }) => name),
    ...writes.map(({ event: { target } }) =>
      target.kind === 'member' && typeof target.property === 'string' ? target.property : undefined,
    ),
    ...exports
      .filter((entry) => 'value' in entry && ids.has(entry.value))
      .map((entry) => ('name' in entry && entry.name !== 'default' ? entry.name : undefined)),
  ];
  return { unit, ends, holders };
}
