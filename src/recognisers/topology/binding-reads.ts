/** Where code reads a binding of a Cloudflare Worker: `env.DB`, `c.env.DB`, `const { DB } = env`. */
import type { FileUnit, ValueId } from '../../link/ir/index.ts';
import { holdsBindings, type DeclaredBinding } from '../../link/values/index.ts';

export interface BindingRead {
  readonly unit: FileUnit;
  readonly id: ValueId;
  readonly binding: DeclaredBinding;
}

/** Of several declarations of one name, the nearest to the file counts. */
export function bindingReadsIn(unit: FileUnit, declared: readonly DeclaredBinding[]): readonly BindingRead[] {
  const names = new Set<unknown>(declared.map(({ name }) => name));
  const folders = unit.path.split('/');
  const nearness = ({ path }: DeclaredBinding): number =>
    path.split('/').filter((_, end, own) => own.slice(0, end + 1).every((folder, index) => folder === folders[index])).length;
  return unit.facts.values.flatMap((value, id) => {
    if (value.kind !== 'member' || !names.has(value.property) || !holdsBindings(unit, value.object, String(value.property))) return [];
    const [binding] = declared.filter(({ name }) => name === value.property).sort((a, b) => nearness(b) - nearness(a));
    return binding === undefined ? [] : [{ unit, id, binding }];
  });
}

/** Groups the reads by the name and kind of their binding. */
export function byBinding(reads: readonly BindingRead[]): readonly (readonly BindingRead[])[] {
  const keyOf = ({ binding: { kind, name } }: BindingRead): string => `${kind} ${name}`;
  return [...new Set(reads.map(keyOf))].map((key) => reads.filter((read) => keyOf(read) === key));
}
