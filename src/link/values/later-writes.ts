/** Finds the code that may write a member after its owner is initialised. The evaluator sees only the simplest of these writes. */
import { validatingDecorators } from '../../catalog/index.ts';
import type { CallEvent, ValueId } from '../../extract/file-facts.ts';
import { functionBody } from '../ir/enclosing.ts';
import { returnedIds } from '../ir/exits.ts';
import { literalProperties } from '../ir/literals.ts';
import { rootOf } from '../ir/operands.ts';
import { contains } from '../ir/span.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineIndex } from '../query/kept-index.ts';
import {
  choose,
  possibleValuesOf,
  sameAbstract,
  unknown,
  type Abstract,
  type FunctionValue,
  type InstanceValue,
  type Ref,
} from './abstract.ts';
import { projectCallees } from './callee.ts';
import { constructionsOf } from './constructions.ts';
import { implementations } from './implementations.ts';
import { isInfinite } from './infinite.ts';
import { lineage } from './inheritance.ts';
import { instanceOf } from './instances.ts';
import { filesMentioning, unitsOf } from './mentions.ts';
import { moduleBaseName } from './name.ts';
import type { Program } from './program.ts';
import { ANY_MEMBER, heldByExport, importedWordOf, isEasyToResolve, writePlacesIn, type WritePlace } from './write-index.ts';

type Owner = { readonly is: 'object'; readonly ref: Ref } | Extract<Abstract, { is: 'instance' | 'class' }>;

interface LaterWrite {
  readonly owner: Owner;
  readonly value: Abstract;
  /** An assignment at the top level of an object's own file, which has run before anything reads the member. */
  readonly isSetUp: boolean;
}

const WRITTEN_ELSEWHERE = unknown('it is assigned elsewhere');
/** What a write under a computed key leaves, if it counts or names other members. It configures no limit. */
const TALLIED = unknown('it may be updated elsewhere');

/** The writes to the member that `read` reads: assignments, merges, helpers that are given the owner, subclasses and decorators. */
export function laterWritesTo(program: Program, read: Ref): readonly LaterWrite[] {
  const member = read.unit.value(read.id);
  if (member?.kind !== 'member') return [];
  return ownersIn(program.evaluate({ ...read, id: member.object })).flatMap((owner) =>
    namesRead(owner, member.property).flatMap((name) => writesTo(program, read, owner, name)),
  );
}

/** `urls[kind]` may read any member. */
function namesRead(owner: Owner, property: string | ValueId): readonly string[] {
  if (typeof property === 'string') return [property];
  return owner.is === 'object' ? literalProperties(owner.ref.unit, owner.ref.id).map(({ key }) => key) : [];
}

function writesTo(program: Program, read: Ref, owner: Owner, name: string): readonly LaterWrite[] {
  const writes = placesFor(program, read, owner, name).flatMap(([unit, place]): readonly LaterWrite[] => {
    if (!isAimedAt(program, unit, place, owner)) return [];
    const isSetUp = place.by === 'assignment' && place.isTopLevel && owner.is === 'object' && unit === owner.ref.unit;
    return valuesWritten(program, unit, place, name).map((value) => ({ owner, value, isSetUp }));
  });
  return isDecorated(program, owner, name) ? [...writes, { owner, value: WRITTEN_ELSEWHERE, isSetUp: false }] : writes;
}

/** A member that turns a limit off, as in `{ timeoutMs: 0 }`, is certain only if nothing replaces it. Asking for all costs too much. */
export function withLaterWrites(program: Program, read: Ref, held: Abstract): Abstract {
  const isOff = (held.is === 'constant' && held.value === 0) || isInfinite(held);
  const writes = isOff ? laterWritesTo(program, read).filter((write) => replaces(write, held)) : [];
  const isReplaced = [...new Set(writes.map(({ owner }) => owner))].some((owner) => !someInstanceKeeps(program, read, owner, held));
  return isReplaced ? choose([held, WRITTEN_ELSEWHERE]) : held;
}

function replaces({ value, isSetUp }: LaterWrite, held: Abstract): boolean {
  return !isSetUp && value !== TALLIED && !sameAbstract(value, held);
}

/** `this` stands for every instance of a class. A write to one instance or subclass leaves the others with the first value. */
function someInstanceKeeps(program: Program, read: Ref, owner: Owner, held: Abstract): boolean {
  const member = read.unit.value(read.id);
  const name = member?.kind === 'member' && read.unit.value(member.object)?.kind === 'this' ? member.property : undefined;
  if (typeof name !== 'string' || owner.is !== 'instance' || owner.creation !== undefined) return false;
  const declared = owner.unit.class(owner.class)?.value;
  const classes = [owner, ...(declared === undefined ? [] : implementations(program, owner.unit, declared))];
  const keeps = (instance: InstanceValue): boolean =>
    sameAbstract(program.property(instance, name), held) && !writesTo(program, read, instance, name).some((write) => replaces(write, held));
  return classes.some(({ unit, class: id }) =>
    constructionsOf(program, unit, id).some((creation) => keeps(instanceOf(program, unit, id, creation))),
  );
}

/** The objects, instances and classes that a value may be, or is merged from. */
export function ownersIn(value: Abstract): readonly Owner[] {
  return possibleValuesOf(value).flatMap((one): readonly Owner[] => {
    if (one.is === 'merged') return one.parts.flatMap(ownersIn);
    if (one.is === 'object') return [{ is: 'object', ref: one.ref }];
    return one.is === 'instance' || one.is === 'class' ? [one] : [];
  });
}

/** Searches the reader's file and the owner's in full, and other files for the member's name and the words that import the owner. */
function placesFor(program: Program, read: Ref, owner: Owner, name: string): readonly (readonly [FileUnit, WritePlace])[] {
  const origins = originsOf(owner);
  const near = new Set([read.unit, ...origins.map(({ unit }) => unit)]);
  const words = new Set([name, importedWordOf(read.unit, read.id) ?? name, ...origins.flatMap(wordsImporting)]);
  const placesUnder = (word: string, unit: FileUnit): readonly (readonly [FileUnit, WritePlace])[] =>
    (writePlacesIn(unit).get(word) ?? []).filter((place) => (place.name ?? name) === name).map((place) => [unit, place]);
  return [
    ...[...near].flatMap((unit) => [name, ANY_MEMBER].flatMap((word) => placesUnder(word, unit))),
    ...[...words].flatMap((word) => unitsWriting(program, word).flatMap((unit) => (near.has(unit) ? [] : placesUnder(word, unit)))),
  ];
}

const unitsWriting = defineIndex((program: Program, word: string): readonly FileUnit[] =>
  unitsOf(program, filesMentioning(program, word)).filter((unit) => writePlacesIn(unit).has(word)),
);

/** The object literal, or the class and the `new` call. */
function originsOf(owner: Owner): readonly Ref[] {
  if (owner.is === 'object') return [owner.ref];
  const declared = owner.unit.class(owner.class)?.value;
  const creation = owner.is === 'instance' ? owner.creation : undefined;
  return [
    ...(declared === undefined ? [] : [{ unit: owner.unit, id: declared }]),
    ...(creation === undefined ? [] : [{ unit: creation.unit, id: creation.call.result }]),
  ];
}

/** The exports that contain the expression or lead to it, and the name of their file. */
function wordsImporting({ unit, id }: Ref): readonly string[] {
  const span = unit.value(id)?.span;
  return unit.facts.exports.flatMap((one) => {
    if (!('value' in one) || span === undefined) return [];
    const exported = unit.value(one.value);
    const isInside = exported !== undefined && contains(exported.span, span);
    if (!isInside && !heldByExport(unit, one.value).has(id)) return [];
    return [moduleBaseName(unit.path), ...(one.kind === 'value' && one.name !== 'default' ? [one.name] : [])];
  });
}

function isAimedAt(program: Program, unit: FileUnit, place: WritePlace, owner: Owner): boolean {
  const hasComputedKey = place.by === 'assignment' && place.name === undefined;
  if (hasComputedKey && !isEasyToResolve(unit, rootOf(unit.facts, place.target, ['choice']))) return false;
  if (isOwnCopy(program, unit, place, owner)) return false;
  return possibleValuesOf(program.evaluate({ unit, id: place.target })).some((target) => {
    if (place.by !== 'override') return mayBeSame(program, owner, target);
    if (owner.is !== 'instance' || target.is !== 'class') return false;
    // What `new Base()` makes is no instance of a subclass.
    const isOwnClass = target.unit === owner.unit && target.class === owner.class;
    return newCallOf(owner) === undefined && !isOwnClass && inherits(program, instanceOf(program, target.unit, target.class), owner);
  });
}

/** `Object.assign(defaults(), options)` changes no other caller's object, if `defaults` makes a new one each time. */
function isOwnCopy(program: Program, unit: FileUnit, place: WritePlace, owner: Owner): boolean {
  const call = unit.callOf(place.target);
  const isInPlace = call !== undefined && 'call' in place && contains(place.call.span, call.span);
  if (!isInPlace) return false;
  const isMadeBy = ({ unit: home, function: id }: FunctionValue): boolean => {
    const returned = returnedIds(functionBody(home, id));
    const [body, origin] = [home.function(id)?.span, originsOf(owner).find((one) => one.unit === home && returned.includes(one.id))];
    const made = home.value(origin?.id)?.span;
    return body !== undefined && made !== undefined && contains(body, made);
  };
  return projectCallees(program, { unit, call }).some(isMadeBy);
}

/** The `new` call that makes the instance, if it is known. */
function newCallOf({ creation }: InstanceValue): CallEvent | undefined {
  return creation?.call.construct === true && creation.unit.callee(creation.call)?.kind !== 'super' ? creation.call : undefined;
}

function mayBeSame(program: Program, a: Owner, b: Abstract | undefined): boolean {
  // `Object.assign` returns its first argument.
  if (b?.is === 'merged') return mayBeSame(program, a, b.parts[0]);
  if (a.is === 'object' && b?.is === 'object') return a.ref.unit === b.ref.unit && a.ref.id === b.ref.id;
  if (a.is === 'class' && b?.is === 'class') return a.unit === b.unit && a.class === b.class;
  if (a.is !== 'instance' || b?.is !== 'instance') return false;
  const [made, other] = [newCallOf(a), newCallOf(b)];
  if (made !== undefined) return other === undefined ? inherits(program, a, b) : made === other;
  return inherits(program, a, b) || inherits(program, b, a);
}

function inherits(program: Program, instance: InstanceValue, parent: InstanceValue): boolean {
  return [...lineage(program, instance)].some(([at]) => at.unit === parent.unit && at.class === parent.class);
}

function valuesWritten(program: Program, unit: FileUnit, place: WritePlace, name: string): readonly Abstract[] {
  if (place.by === 'call') {
    return projectCallees(program, { unit, call: place.call }).flatMap((fn) =>
      writesThrough(fn.unit, fn.unit.function(fn.function)?.parameters[place.position]?.value, name).map((inner) =>
        isTally(program, fn.unit, inner, name) ? TALLIED : WRITTEN_ELSEWHERE,
      ),
    );
  }
  if (isTally(program, unit, place, name)) return [TALLIED];
  if (place.by !== 'merge') return [place.value === undefined ? WRITTEN_ELSEWHERE : program.evaluate({ unit, id: place.value })];
  return place.sources.map((id) => program.property(program.evaluate({ unit, id }), name)).filter(({ is }) => is !== 'undefined');
}

function isTally(program: Program, unit: FileUnit, place: WritePlace, name: string): boolean {
  if (place.by !== 'assignment') return false;
  const isOtherName = (key: Abstract): boolean => key.is === 'constant' && String(key.value) !== name;
  const namesOthers = (id: ValueId): boolean => possibleValuesOf(program.evaluate({ unit, id })).every(isOtherName);
  return place.onlyUpdates === true || (place.key !== undefined && namesOthers(place.key));
}

/** Where a function writes the member `name` of its parameter, or something inside that member. */
function writesThrough(unit: FileUnit, parameter: ValueId | undefined, name: string): readonly WritePlace[] {
  const isInside = ({ target, name: written = name }: WritePlace): boolean => {
    let [object, key] = [target, written];
    for (let step = unit.value(object); step?.kind === 'member'; step = unit.value(object))
      [object, key] = [step.object, typeof step.property === 'string' ? step.property : name];
    return key === name && rootOf(unit.facts, object, ['default', 'choice']) === parameter;
  };
  return [...writePlacesIn(unit).values()].flatMap((places) => places.filter((place) => place.by !== 'call' && isInside(place)));
}

/** `@Value('orders.url') base = 'http://localhost'`. A validator writes nothing, but a library may fill an instance that no `new` makes. */
function isDecorated(program: Program, owner: Owner, name: string): boolean {
  if (owner.is === 'object') return false;
  const isMadeHere = owner.is === 'instance' && newCallOf(owner) !== undefined;
  const classes = owner.is === 'instance' ? [...lineage(program, owner)].map(([at]) => at) : [owner];
  return classes.some(({ unit, class: id }) => {
    const decorators = unit.class(id)?.fields.flatMap((field) => (field.name === name ? field.decorators : [])) ?? [];
    return decorators.some((decorator) => !(isMadeHere && onlyValidates(unit, decorator)));
  });
}

function onlyValidates(unit: FileUnit, decorator: ValueId): boolean {
  const root = unit.value(rootOf(unit.facts, decorator, ['member', 'callee']));
  return (root?.kind === 'import' || root?.kind === 'module') && validatingDecorators.has(root.specifier);
}
