/** Resolves `this`, `super` and inheritance. */
import type { ClassFacts, Value, ValueId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { unknown, type Abstract, type CallRef, type Frame, type InstanceValue, type Ref } from './abstract.ts';
import { containingObjectOf } from './annotations.ts';
import { instanceOf } from './instances.ts';
import { moduleExportsValue } from './modules.ts';
import type { Program } from './program.ts';
import { orDeclared, widenToType } from './value-types.ts';
import { typedValue } from './typed.ts';

type Of<K extends Value['kind']> = Extract<Value, { kind: K }>;

export function thisValue(program: Program, ref: Ref, value: Of<'this'> | Of<'super'>): Abstract {
  if (value.class === undefined) return orDeclared(unknown('this depends on the caller'), () => enclosingObjectType(program, ref, value));
  if (value.kind === 'this' && value.static === true) return { is: 'class', unit: ref.unit, class: value.class };
  const plain = instanceOf(program, ref.unit, value.class);
  if (value.kind === 'this') return receiverOf(program, ref.frame, ref.unit, value.class) ?? plain;
  const facts = ref.unit.class(value.class);
  return (facts && parentInstance(program, plain, facts)) ?? unknown('the superclass could not be resolved');
}

/** In a method of an object literal, `this` is that object or one derived from it, so the result is widened to the object's type. */
function enclosingObjectType(program: Program, { unit }: Ref, { span: [at] }: Value): Abstract | undefined {
  const method = unit.facts.functions.findLast(({ kind, span }) => kind !== 'arrow' && span[0] <= at && at < span[1]);
  const holder = method && containingObjectOf(unit, method.value);
  return holder && widenToType(program.evaluate({ unit, id: holder.object }));
}

/** The receiver of the call, when it is an instance of the class or of one of its subclasses. */
function receiverOf(program: Program, frame: Frame | undefined, unit: FileUnit, id: number): Abstract | undefined {
  for (let at = frame; at !== undefined; at = at.parent) {
    if (at.receiver?.is === 'instance' && inherits(program, at.receiver, unit, id)) return at.receiver;
  }
  return undefined;
}

function inherits(program: Program, instance: InstanceValue, unit: FileUnit, id: number): boolean {
  for (const [at] of lineage(program, instance)) if (at.unit === unit && at.class === id) return true;
  return false;
}

/** Yields the instance with its class, and then with each superclass in the project. Iteration stops at an inheritance cycle. */
export function* lineage(program: Program, instance: InstanceValue): Generator<readonly [InstanceValue, ClassFacts]> {
  const seen = new Set<ClassFacts>();
  let at: Abstract | undefined = instance;
  while (at?.is === 'instance') {
    const facts: ClassFacts | undefined = at.unit.class(at.class);
    if (facts === undefined || seen.has(facts)) return;
    seen.add(facts);
    yield [at, facts];
    at = parentInstance(program, at, facts);
  }
}

/**
 * The instance viewed as an instance of its superclass, which may be a project class or a library class.
 * The `creation` of the returned value is the `super(…)` call, if there is one.
 */
export function parentInstance(program: Program, instance: InstanceValue, facts: ClassFacts): Abstract | undefined {
  if (facts.extends === undefined) return undefined;
  const parent = classAt(program, instance.unit, facts.extends);
  if (parent.is === 'class') return instanceOf(program, parent.unit, parent.class, superCall(instance.unit, facts) ?? instance.creation);
  if (parent.is === 'library' || parent.is === 'external') {
    const value = typedValue(program, instance.unit, {
      references: [facts.extends],
      arguments: facts.extendsArguments,
      members: [],
      array: false,
      text: '',
    });
    return value?.is === 'library' ? { ...value, injected: false, creation: superCall(instance.unit, facts) ?? instance.creation } : value;
  }
  return undefined;
}

/** Evaluates an expression that is used as a class. A whole module, `require('./service')`, resolves to the value that it exports. */
export function classAt(program: Program, unit: FileUnit, id: ValueId, frame?: Frame): Abstract {
  const parent = program.evaluate({ unit, id, frame });
  return parent.is === 'namespace' ? (moduleExportsValue(program, parent.path) ?? parent) : parent;
}

function superCall(unit: FileUnit, facts: ClassFacts): CallRef | undefined {
  const calls = facts.constructor_ === undefined ? [] : unit.callsIn(facts.constructor_);
  const call = calls.find((one) => unit.callee(one)?.kind === 'super');
  return call && { unit, call };
}
