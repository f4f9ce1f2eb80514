/** The bindings of a Cloudflare Worker that types declare, and the objects that hold them. */
import { workerAssetsBinding, workerBindings, workerTypesPackage, type BindingKind } from '../../catalog/index.ts';
import type { TypeFacts, ValueId } from '../../extract/file-facts.ts';
import { BINDING_HOLDER, BINDING_NAME } from '../heuristics/worker-bindings.ts';
import type { FileUnit } from '../ir/unit.ts';
import { namesInChain } from './words.ts';

/** A member of a Worker's `env`. */
export interface DeclaredBinding {
  readonly name: string;
  readonly kind: BindingKind;
  /** The file that declares it. */
  readonly path: string;
  /** Whether a type in the code declares the binding, as opposed to a configuration file. */
  readonly typed: boolean;
}

const KIND_OF_TYPE = new Map(
  Object.entries(workerBindings).flatMap(([kind, { types }]) => types.map((type) => [type, kind as BindingKind] as const)),
);

/** Finds the bindings in types such as `interface Env { DB: D1Database }`, `type Env = { Bindings: { … } }` or `env: { JOBS: Queue }`. */
export function typedBindingsIn(unit: FileUnit): readonly DeclaredBinding[] {
  const { interfaces, bindings, values } = unit.facts;
  const types = [...interfaces, ...bindings.flatMap(({ name, type }) => (type?.members.length ? [{ name, members: type.members }] : []))];
  const kindOf = (type: TypeFacts | undefined): BindingKind | undefined => KIND_OF_TYPE.get(/^\w+/.exec(type?.text ?? '')?.[0] ?? '');
  const declared: DeclaredBinding[] = [];
  for (const { name: holder, members } of types) {
    const isOfWorker = members.map(({ type }) => kindOf(type)).some((kind) => kind && workerBindings[kind].ambiguous !== true);
    for (const { name, type } of members) {
      if (type?.members.length) types.push({ name, members: type.members });
      const kind = kindOf(type);
      if (kind === undefined || name === workerAssetsBinding || !(BINDING_HOLDER.test(holder) || BINDING_NAME.test(name))) continue;
      const source = values[type?.references[0] ?? -1];
      const isPlatformType = source?.kind === 'global' || (source?.kind === 'import' && source.specifier.startsWith(workerTypesPackage));
      if (isOfWorker || isPlatformType) declared.push({ name, kind, path: unit.path, typed: true });
    }
  }
  return declared;
}

/** Whether the value looks like a Worker's environment: `env`, `c.env`, `getEnv()`, or a parameter whose member is named like a binding. */
export function holdsBindings(unit: FileUnit, id: ValueId, member: string): boolean {
  if (unit.value(id)?.kind === 'parameter' && BINDING_NAME.test(member)) return true;
  const words = namesInChain(unit, id);
  return words[0] !== 'process' && [unit.identifier(id), words.at(-1)].some((word) => BINDING_HOLDER.test(word ?? ''));
}
