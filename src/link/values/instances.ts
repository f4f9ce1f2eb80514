/** Gives the instances of project classes a stable identity. */
import type { CallEvent, ClassFacts, ClassId } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineQuery } from '../query/query.ts';
import type { CallRef, InstanceValue } from './abstract.ts';
import type { Program } from './program.ts';

/** The cached instances of a class, keyed by the call that constructs them. */
const instancesOf = defineQuery<[ClassFacts], Map<CallEvent | undefined, InstanceValue[]>>(() => new Map());

/** The instance of a class that `creation` constructs. The same call and frame give the same object, so it can be a cache key. */
export function instanceOf(program: Program, unit: FileUnit, id: ClassId, creation?: CallRef): InstanceValue {
  const facts = unit.class(id);
  const fresh = (): InstanceValue => ({ is: 'instance', unit, class: id, creation });
  if (facts === undefined) return fresh();
  const made = instancesOf(program, facts);
  let known = made.get(creation?.call);
  if (known === undefined) made.set(creation?.call, (known = []));
  let instance = known.find((one) => one.creation?.frame === creation?.frame);
  if (instance === undefined) known.push((instance = fresh()));
  return instance;
}
