/** The members through which an instance or a module can implement a service. */
import { search } from '../../link/dataflow/index.ts';
import { membersAsWritten, methodCalls, type ExportFacts, type FileUnit } from '../../link/ir/index.ts';
import { lineage, moduleExportsValue, moduleValue, type Abstract, type InstanceValue, type Program } from '../../link/values/index.ts';

/** The members of an object literal with its spreads, of an instance, or of a module. */
export function membersOf(program: Program, value: Abstract): readonly (readonly [key: string, member: Abstract])[] {
  if (value.is === 'instance' || value.is === 'namespace')
    return publicMembers(program, value).map((name) => [name, program.property(value, name)]);
  if (value.is === 'merged') return value.parts.flatMap((part) => membersOf(program, part));
  const written = value.is === 'object' ? value.ref.unit.value(value.ref.id) : undefined;
  if (value.is !== 'object' || written?.kind !== 'object') return [];
  return membersAsWritten(written).flatMap((member) => {
    if (member.kind === 'property') return [[member.key, program.evaluate({ ...value.ref, id: member.value })] as const];
    if (member.kind === 'computed') {
      const key = program.evaluate({ ...value.ref, id: member.key });
      return key.is === 'constant' ? [[String(key.value), program.evaluate({ ...value.ref, id: member.value })] as const] : [];
    }
    return member.kind === 'spread' ? membersOf(program, program.evaluate({ ...value.ref, id: member.value })) : [];
  });
}

/** The method names of `new Orders()`, or the export names of `import * as orders`. */
function publicMembers(program: Program, value: Extract<Abstract, { is: 'instance' | 'namespace' }>): readonly string[] {
  if (value.is === 'instance') return publicMethods(program, value);
  const whole = moduleExportsValue(program, value.path);
  if (whole?.is === 'instance') return publicMethods(program, whole);
  const { visited } = search([program.unit(value.path) ?? []].flat(), { next: (unit) => reExportedBy(program, unit) });
  return [...new Set(visited.flatMap((unit) => unit.facts.exports.flatMap((one) => exportNames(unit, one))))];
}

/** The files behind `export * from`. */
function reExportedBy(program: Program, unit: FileUnit): readonly FileUnit[] {
  return unit.facts.exports.flatMap((one) => {
    const module = one.kind === 'star' ? moduleValue(program, unit, one.specifier) : undefined;
    return module?.is === 'namespace' ? (program.unit(module.path) ?? []) : [];
  });
}

function exportNames(unit: FileUnit, exported: ExportFacts): readonly string[] {
  if (exported.kind !== 'module') return exported.kind === 'star' ? [] : [exported.name];
  const value = unit.value(exported.value);
  return value?.kind === 'object' ? value.members.flatMap((member) => (member.kind === 'property' ? [member.key] : [])) : [];
}

/** The service definition is not read, so a method that the class itself calls is taken for a helper. */
function publicMethods(program: Program, instance: InstanceValue): readonly string[] {
  const classes = [...lineage(program, instance)];
  const isHelper = (name: string): boolean =>
    classes.some(([{ unit }]) => methodCalls(unit, name).some(({ object }) => unit.value(object)?.kind === 'this'));
  const names = classes.flatMap(([, { methods, fields }]) => [...methods, ...fields].map(({ name }) => name));
  return [...new Set(names)].filter((name) => !name.startsWith('_') && !name.startsWith('#') && !isHelper(name));
}
