/** Applies a `clients` entry to a call that does not go through the declared export: in its own file, on `this` or on an instance. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import type { ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type CallRef, type FunctionValue } from './abstract.ts';
import { instanceKind, invocationOperations } from './catalog-index.ts';
import { lineage } from './inheritance.ts';
import { instanceOf } from './instances.ts';
import { moduleValue, undeclaredExport } from './modules.ts';
import type { Program } from './program.ts';

interface Entry {
  readonly library: LibraryFacts;
  readonly module: Abstract;
  readonly name: string;
  readonly members: readonly string[];
}

/** The value to call in place of `called`, which is `called` itself unless the settings say otherwise. */
export function asDeclared(program: Program, ref: CallRef, called: Abstract): Abstract {
  const isDeclared = (called.is === 'library' || called.is === 'operation') && called.library.declared !== undefined;
  if (isDeclared) {
    const hasNoEntry = called.is === 'library' && invocationOperations(called.library, called.kind, ref.call.construct).length === 0;
    return hasNoEntry ? (called.undeclared ?? called) : called;
  }
  if ((program.own?.(ref.unit.path).length ?? 0) === 0) return called;
  const entry = entriesFor(program, ref.unit).find((one) => isTarget(program, ref, called, one));
  if (entry === undefined) return called;
  return { is: 'library', library: entry.library, kind: [entry.name, ...entry.members].join('.'), injected: false };
}

const entriesFor = defineQuery((program: Program, unit: FileUnit): readonly Entry[] =>
  (program.own?.(unit.path) ?? []).flatMap((library) => {
    const root = '../'.repeat(unit.path.split('/').length - 1) || './';
    return [root + library.title, library.title]
      .map((specifier) => moduleValue(program, unit, specifier))
      .filter(({ is }) => is !== 'unknown')
      .flatMap((module) => (library.declared ?? []).map(([name = '', ...members]) => ({ library, module, name, members })));
  }),
);

/** Names are compared first, because evaluating an export may lead back to this call. */
function isTarget(program: Program, { unit, call, frame }: CallRef, called: Abstract, entry: Entry): boolean {
  const { module, name, members } = entry;
  const root = receiverBefore(unit, call.callee, members);
  if (root !== undefined && isOwnExport(unit, root, entry)) return true;
  const receiver = members.length > 0 ? root : undefined;
  const mayBeFunction = called.is === 'function' && hasNameOf(called, entry);
  const owner = receiver !== undefined || mayBeFunction ? undeclaredExport(program, module, name) : undefined;
  if (owner === undefined) return false;
  if (mayBeFunction && isFunctionAt(program, called, owner, members)) return true;
  // A subclass that overrides the method has a function of its own.
  if (receiver === undefined || (members.length === 1 && mayBeFunction)) return false;
  return possibleValuesOf(program.evaluate({ unit, id: receiver, frame })).some((one) => belongsTo(program, one, owner));
}

/** `client` in `client.charges.create`, for the members `charges` and `create`. */
function receiverBefore(unit: FileUnit, callee: ValueId, members: readonly string[]): ValueId | undefined {
  return members.reduceRight<ValueId | undefined>((id, member) => {
    const value = unit.value(id);
    return value?.kind === 'member' && value.property === member ? value.object : undefined;
  }, callee);
}

function isOwnExport(unit: FileUnit, id: ValueId, { module, name }: Entry): boolean {
  if (module.is !== 'namespace' || module.path !== unit.path) return false;
  return unit.facts.exports.some(
    (one) => one.kind === 'value' && one.name === name && definition(unit, one.value) === definition(unit, id),
  );
}

function definition({ facts }: FileUnit, id: ValueId): ValueId {
  const value = facts.values[id];
  return value?.kind === 'variable' ? (facts.bindings[value.binding]?.writes.at(-1)?.value ?? id) : id;
}

function hasNameOf({ unit, function: id }: FunctionValue, { name, members }: Entry): boolean {
  return unit.function(id)?.name?.split('.').at(-1) === (members.at(-1) ?? name);
}

/** A base class or a factory shares its functions with other owners, so the receiver and the closure must match too. */
function isFunctionAt(program: Program, called: FunctionValue, owner: Abstract, members: readonly string[]): boolean {
  const isClass = owner.is === 'class';
  if (members.length === 1 && called.receiver?.is === 'instance' && !belongsTo(program, called.receiver, owner)) return false;
  return (isClass ? [owner, instanceOf(program, owner.unit, owner.class)] : [owner])
    .flatMap((start) => possibleValuesOf(members.reduce<Abstract>((value, member) => program.property(value, member), start)))
    .some(
      (one) =>
        one.is === 'function' &&
        one.unit === called.unit &&
        one.function === called.function &&
        (isClass || one.frame?.call === called.frame?.call),
    );
}

function belongsTo(program: Program, value: Abstract, owner: Abstract): boolean {
  if (owner.is === 'library') {
    const isOfKind =
      value.is === 'library' &&
      value.library === owner.library &&
      [owner.kind, instanceKind(owner.library, owner.kind)].includes(value.kind);
    return isOfKind && invocationOperations(owner.library, owner.kind, true).length > 0;
  }
  if (owner.is !== 'class' && owner.is !== 'instance') return false;
  if (value.is === 'class') return value.unit === owner.unit && value.class === owner.class;
  if (value.is !== 'instance') return false;
  if (owner.is === 'instance' && value.creation !== undefined && value.creation.call !== owner.creation?.call) return false;
  return [...lineage(program, value)].some(([at]) => at.unit === owner.unit && at.class === owner.class);
}
