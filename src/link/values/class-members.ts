/** Evaluates the instance members and static members of project classes. */
import type { ClassFacts, FieldFacts, FunctionId, MethodFacts, ParameterFacts, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import {
  choose,
  possibleValuesOf,
  unknown,
  type Abstract,
  type CallRef,
  type Frame,
  type FunctionValue,
  type InstanceValue,
  type ParameterValue,
} from './abstract.ts';
import { assignedMember } from './assigned-members.ts';
import { constructionsOf, mayBeExported, withinLimit } from './constructions.ts';
import { implementations } from './implementations.ts';
import { injectedByToken } from './injection-tokens.ts';
import { instanceOf } from './instances.ts';
import { withDefault } from './operators.ts';
import { classAt, lineage, parentInstance } from './inheritance.ts';
import type { Program } from './program.ts';
import { typedValue } from './typed.ts';
import { isNullish } from './value-types.ts';

/** Looks up a member in the instance's class, and then in its superclasses. */
export function instanceMember(program: Program, instance: InstanceValue, name: string): Abstract {
  if (name === 'constructor') return { is: 'class', unit: instance.unit, class: instance.class };
  let opaque: Abstract | undefined;
  let superclass: Abstract | undefined;
  for (const [at, facts] of lineage(program, instance)) {
    const field = facts.fields.find((one) => one.name === name && !one.static);
    const held = field === undefined ? undefined : fieldValue(program, at, facts, field);
    if (held !== undefined && held.is !== 'unknown') return held;
    opaque ??= held;
    const method = facts.methods.find((one) => one.name === name && !one.static);
    if (method !== undefined) return methodValue(program, instance, at, method);
    const given = prototypeMethod(program, at, name);
    if (given !== undefined) return given;
    superclass = parentInstance(program, at, facts);
  }
  const inherited = superclass === undefined || superclass.is === 'instance' ? undefined : program.property(superclass, name);
  if (inherited !== undefined && inherited.is !== 'unknown') return inherited;
  return (
    opaque ??
    memberInSubclasses(program, instance, name) ??
    unknown(`${instance.unit.class(instance.class)?.name ?? 'the class'} has no known member ${name}`)
  );
}

/** Resolves an abstract member, such as `abstract handle(order: Order): void`, to the implementations in the subclasses. */
function memberInSubclasses(program: Program, { unit, class: id }: InstanceValue, name: string): Abstract | undefined {
  const classFacts = unit.class(id);
  const filled =
    classFacts?.abstract === true
      ? implementations(program, unit, classFacts.value)
          .map((one) => program.property(one, name))
          .filter(({ is }) => is !== 'unknown')
      : [];
  return filled.length === 0 ? undefined : choose(filled);
}

/** Evaluates a method or getter. A stub in an abstract class resolves to the implementations in the subclasses. */
function methodValue(program: Program, instance: InstanceValue, at: InstanceValue, { name, function: id, kind }: MethodFacts): Abstract {
  const classFacts = instance.unit.class(instance.class);
  if (classFacts?.abstract === true && isAbstractStub(at.unit, id)) {
    return choose(implementations(program, instance.unit, classFacts.value).map((one) => program.property(one, name)));
  }
  const method = { is: 'function', unit: at.unit, function: id, receiver: instance } as const;
  const replaced =
    classFacts !== undefined && instance.creation === undefined && onlyThrows(at.unit, id)
      ? stubOverrides(program, instance.unit, classFacts, name)
      : [];
  if (replaced.length > 0) return choose(replaced);
  return kind === 'getter' ? program.returns(method, undefined) : method;
}

/** The overrides of a method that only throws, which is JavaScript's form of `abstract`. Subclasses that keep the stub are left out. */
function stubOverrides(program: Program, unit: FileUnit, classFacts: ClassFacts, name: string): readonly Abstract[] {
  return implementations(program, unit, classFacts.value)
    .map((one) => program.property(one, name))
    .filter((one) => one.is !== 'function' || !onlyThrows(one.unit, one.function));
}

/** Whether the method has no body, or a body that only throws. */
export function isAbstractStub(unit: FileUnit, id: FunctionId): boolean {
  return (unit.function(id)?.body ?? []).length === 0 || onlyThrows(unit, id);
}

/** Matches a body such as `throw new Error('not implemented')`. */
function onlyThrows(unit: FileUnit, id: FunctionId): boolean {
  const body = unit.function(id)?.body ?? [];
  return body.at(-1)?.kind === 'throw' && body.slice(0, -1).every((node) => node.kind === 'call' && node.construct);
}

/** The values assigned to the field, or its declared type if they are all unresolved. */
function fieldValue(program: Program, instance: InstanceValue, facts: ClassFacts, field: FieldFacts): Abstract {
  const isInjected = field.decorators.length > 0 && field.parameter === undefined && field.writes.length === 0;
  const injected = isInjected ? injectedByToken(program, instance.unit, facts, field) : undefined;
  if (injected !== undefined) return injected;
  const constructorFrame = frameOfConstruction(program, instance, facts);
  const assigned = field.writes.map(({ value, function: id }) =>
    program.evaluate({ unit: instance.unit, id: value, frame: id === facts.constructor_ ? constructorFrame : undefined }),
  );
  if (field.initialiser !== undefined)
    assigned.push(program.evaluate({ unit: instance.unit, id: field.initialiser, frame: constructorFrame }));
  if (field.parameter !== undefined && !isOverwrittenInConstructor(instance, facts, field))
    assigned.push(constructorParameter(program, instance, facts, field.parameter, constructorFrame));
  const known =
    instance.creation === undefined
      ? assigned.map((value, index) => withConstructorArguments(program, instance, value, field.writes[index]))
      : assigned;
  const client =
    instance.creation === undefined
      ? (passedByConstructions(program, instance, facts, field) ?? passedBySubclasses(program, instance, facts, field))
      : undefined;
  if (client !== undefined) return client;
  const useful = known.filter((option) => !isNullish(option));
  const value = useful.length > 0 ? choose(useful, isInitialiserFallback(field, useful)) : undefined;
  if (value !== undefined && !possibleValuesOf(value).every((one) => isDefinedElsewhere(one) || isNullish(one))) return value;
  return (field.type && typedValue(program, instance.unit, field.type)) ?? value ?? known[0] ?? unknown(`${field.name} is never set here`);
}

/** Whether the initialiser is the fallback of every assignment: `tries = 3` with `this.tries = options.tries ?? this.tries`. */
function isInitialiserFallback({ initialiser }: FieldFacts, assigned: readonly Abstract[]): boolean {
  const first = assigned.at(-1);
  if (initialiser === undefined || first?.is !== 'constant' || assigned.length < 2) return false;
  return assigned.slice(0, -1).every((one) => {
    const last = one.is === 'choice' && one.fallback ? one.options.at(-1) : undefined;
    return last?.is === 'constant' && last.value === first.value;
  });
}

/** Whether the constructor unconditionally overwrites the field: `constructor(private client: Got) { this.client = client.extend(…); }`. */
function isOverwrittenInConstructor({ unit }: InstanceValue, { constructor_ }: ClassFacts, { writes }: FieldFacts): boolean {
  const body = unit.function(constructor_)?.body;
  return writes.length > 0 && body?.some((node) => node.kind === 'write' && writes.some(({ value }) => value === node.value)) === true;
}

function isDefinedElsewhere(value: Abstract): boolean {
  return value.is === 'unknown' || value.is === 'external' || value.is === 'parameter';
}

function constructorParameter(
  program: Program,
  instance: InstanceValue,
  facts: ClassFacts,
  index: number,
  frame: Frame | undefined,
): Abstract {
  const parameter = instance.unit.function(facts.constructor_)?.parameters[index];
  if (parameter === undefined) return unknown('no such parameter');
  const value = program.evaluate({ unit: instance.unit, id: parameter.value, frame });
  const { initialiser } = parameter;
  if (initialiser === undefined) return value;
  return withDefault(instance.creation === undefined ? withConstructorArguments(program, instance, value) : value, () =>
    program.evaluate({ unit: instance.unit, id: initialiser, frame }),
  );
}

function frameOfConstruction(program: Program, instance: InstanceValue, facts: ClassFacts): Frame | undefined {
  if (instance.creation === undefined || facts.constructor_ === undefined) return undefined;
  return program.frame({ is: 'function', unit: instance.unit, function: facts.constructor_, receiver: instance }, instance.creation);
}

export function staticMember(program: Program, value: Extract<Abstract, { is: 'class' }>, name: string): Abstract {
  const facts = value.unit.class(value.class);
  const field = facts?.fields.find((one) => one.name === name && one.static);
  if (field !== undefined) return staticField(program, value, field);
  const method = facts?.methods.find((one) => one.name === name && one.static);
  if (method !== undefined) {
    const fn = { is: 'function', unit: value.unit, function: method.function, receiver: value } as const;
    return method.kind === 'getter' ? program.returns(fn, undefined) : fn;
  }
  return assignedMember(program, value.unit, facts?.value, name) ?? inheritedStatic(program, value, facts, name);
}

/** The class that a mixin returns has the frame of that call, so in `Stamped(Model)` it extends `Model`, whatever other callers pass. */
function inheritedStatic(
  program: Program,
  { unit, frame }: Extract<Abstract, { is: 'class' }>,
  facts: ClassFacts | undefined,
  name: string,
): Abstract {
  if (facts?.extends === undefined) return unknown(`no static ${name}`);
  return program.property(classAt(program, unit, facts.extends, frame), name);
}

function staticField(program: Program, value: Extract<Abstract, { is: 'class' }>, field: FieldFacts): Abstract {
  const assigned = [...field.writes.map((write) => write.value), ...(field.initialiser === undefined ? [] : [field.initialiser])];
  if (assigned.length > 0) return choose(assigned.map((id) => program.evaluate({ unit: value.unit, id })));
  return (field.type && typedValue(program, value.unit, field.type)) ?? unknown(`${field.name} is never set here`);
}

// Methods assigned after the class declaration: `Order.prototype.cancel = async function () { … }`.

/** Resolves a method that is assigned to the class's prototype. Only the class's file is searched, as other files seldom add methods. */
function prototypeMethod(program: Program, instance: InstanceValue, name: string): Abstract | undefined {
  const { unit } = instance;
  for (const { classValue: to, method } of prototypeAssignments(unit).get(name) ?? []) {
    const owner = program.evaluate({ unit, id: to });
    const value =
      owner.is === 'class' && owner.unit === unit && owner.class === instance.class ? program.evaluate({ unit, id: method }) : undefined;
    if (value?.is === 'function') return { ...value, receiver: instance };
  }
  return undefined;
}

interface PrototypeAssignment {
  /** The expression before `.prototype`. */
  readonly classValue: ValueId;
  readonly method: ValueId;
}

const prototypeAssignments = defineLocalQuery((unit: FileUnit): ReadonlyMap<string, readonly PrototypeAssignment[]> => {
  const found = new Map<string, PrototypeAssignment[]>();
  for (const [object, writes] of unit.index.memberWrites) {
    const prototype = unit.value(object);
    if (prototype?.kind !== 'member' || prototype.property !== 'prototype') continue;
    for (const { property, event } of writes) {
      if (typeof property === 'string' && event.value !== undefined)
        found.set(property, [...(found.get(property) ?? []), { classValue: prototype.object, method: event.value }]);
    }
  }
  return found;
});

// Constructor arguments, taken from the `new` calls in the project. An exported class needs a closed world for this.

type FieldWrite = FieldFacts['writes'][number];

/** Replaces constructor parameters in a field's value with the arguments of each `new` call. */
function withConstructorArguments(program: Program, instance: InstanceValue, value: Abstract, write?: FieldWrite): Abstract {
  if (
    write !== undefined &&
    partsOf(program, value).some((one) => isConstructorParameter(instance, one) && one.function === write.function)
  )
    return evaluatePerConstruction(program, instance, value, write);
  if (!isConstructorParameter(instance, value)) return value;
  const creations = constructionsOf(program, instance.unit, instance.class);
  if (creations.length === 0) return value;
  const fn = { is: 'function', unit: instance.unit, function: value.function } as const;
  return choose(creations.map((creation) => argumentAtConstruction(program, creation, fn, value)));
}

function isConstructorParameter(instance: InstanceValue, value: Abstract): value is ParameterValue {
  return value.is === 'parameter' && value.unit === instance.unit && value.function === instance.unit.class(instance.class)?.constructor_;
}

/** The alternatives of a choice (`options?.request ?? defaults`), or the spread values of an object (`{ ...defaults, ...options }`). */
function partsOf(program: Program, value: Abstract): readonly Abstract[] {
  if (value.is !== 'object') return value.is === 'choice' ? value.options : [];
  const literal = value.ref.unit.value(value.ref.id);
  const spreads = literal?.kind === 'object' ? literal.members.filter((member) => member.kind === 'spread') : [];
  return spreads.flatMap(({ value: id }) => possibleValuesOf(program.evaluate({ ...value.ref, id })));
}

/** Evaluates the assigned expression once for each `new` call of the class. */
function evaluatePerConstruction(
  program: Program,
  instance: InstanceValue,
  value: Abstract,
  { value: id, function: by }: FieldWrite,
): Abstract {
  const fn = { is: 'function', unit: instance.unit, function: by } as const;
  const frames = constructionsOf(program, instance.unit, instance.class).map((creation) => program.frame(fn, creation));
  return frames.length === 0
    ? value
    : choose(
        frames.map((frame) => (frame === undefined ? value : program.evaluate({ unit: instance.unit, id, frame }))),
        value.is === 'choice' && value.fallback,
      );
}

function argumentAtConstruction(program: Program, creation: CallRef, fn: FunctionValue, value: ParameterValue): Abstract {
  const parameter = value.unit.function(value.function)?.parameters[value.index]?.value;
  const frame = program.frame(fn, creation);
  if (parameter === undefined || frame === undefined) return value;
  return value.path.reduce((at, name) => program.property(at, name), program.evaluate({ unit: value.unit, id: parameter, frame }));
}

/** Resolves `constructor(private redis: Redis)` to the clients that the `new` calls pass. Undefined unless all are library values. */
function passedByConstructions(program: Program, instance: InstanceValue, facts: ClassFacts, field: FieldFacts): Abstract | undefined {
  const { unit } = instance;
  const parameter = parameterOf(instance, facts, field);
  const typed = parameter && program.evaluate({ unit, id: parameter.value });
  if (parameter === undefined || typed?.is !== 'library' || !typed.injected) return undefined;
  const fn = { is: 'function', unit, function: facts.constructor_ ?? -1 } as const;
  const given = constructionsOf(program, unit, instance.class).map((creation) => {
    const frame = program.frame(fn, creation);
    return frame === undefined ? typed : program.evaluate({ unit, id: parameter.value, frame });
  });
  return given.length > 0 && given.every((one) => possibleValuesOf(one).every(({ is }) => is === 'library')) ? choose(given) : undefined;
}

/** `super(client)`: the clients that the subclasses pass to a base class which is never constructed itself. */
function passedBySubclasses(program: Program, base: InstanceValue, facts: ClassFacts, field: FieldFacts): Abstract | undefined {
  const { unit } = base;
  const parameter = parameterOf(base, facts, field);
  const declared = parameter && program.evaluate({ unit, id: parameter.value });
  if (declared?.is !== 'parameter' && !(declared?.is === 'library' && declared.injected)) return undefined;
  if (constructionsOf(program, unit, base.class).length > 0) return undefined;
  const subclasses = withinLimit(unit, facts, subclassesOf(program, unit, facts));
  if (subclasses.length === 0) return undefined;

  const passed = choose(
    subclasses.map((subclass) => {
      const asBase = [...lineage(program, subclass)].find(([, one]) => one === facts)?.[0];
      return asBase?.creation === undefined ? declared : program.property(asBase, field.name);
    }),
  );
  return possibleValuesOf(passed).every((one) => one.is === 'library' && !one.injected) ? passed : undefined;
}

/** The known subclasses of `base`. In single-file mode, they are known only if `base` is not exported. */
function subclassesOf(program: Program, unit: FileUnit, base: ClassFacts): readonly InstanceValue[] {
  if (!program.isSingleFile) return implementations(program, unit, base.value);
  if (mayBeExported(unit, base.id)) return [];
  return unit.facts.classes
    .filter((one) => one !== base && !one.abstract)
    .map(({ id }) => instanceOf(program, unit, id))
    .filter((one) => [...lineage(program, one)].some(([, ancestor]) => ancestor === base));
}

/** The constructor parameter that is the field's only value. Undefined if anything else is assigned to the field. */
function parameterOf({ unit }: InstanceValue, { constructor_ }: ClassFacts, { writes, parameter }: FieldFacts): ParameterFacts | undefined {
  const [write, ...others] = writes;
  const written = write && others.length === 0 ? unit.value(write.value) : undefined;
  const index =
    written?.kind === 'parameter' && written.function === constructor_ ? written.index : write === undefined ? parameter : undefined;
  return index === undefined ? undefined : unit.function(constructor_)?.parameters[index];
}
