/** Methods that a project adds to a model through its schema: `schema.statics.build = …`. */
import { schemaMethods } from '../../catalog/index.ts';
import type { Abstract, LibraryValue } from './abstract.ts';
import { lastWriteTo } from './last-write.ts';
import type { Program } from './program.ts';

/** The project's function behind a member of a model or document, if its schema has one. */
export function schemaMethod(program: Program, receiver: LibraryValue, name: string): Abstract | undefined {
  const table = schemaMethods.tables.get(receiver.kind);
  if (table === undefined || receiver.library.traits?.hasSchemaMethods !== true) return undefined;
  let model: LibraryValue | undefined = receiver;
  while (model !== undefined && model.kind !== schemaMethods.modelKind) model = model.from;
  const given = model?.creation?.call.arguments[schemaMethods.schemaArgument];
  const schema = given && model?.creation && program.evaluate({ ...model.creation, id: given.value });
  if (schema?.is !== 'library' || schema.creation === undefined) return undefined;

  const { unit, call } = schema.creation;
  const assigned = [...unit.index.memberWrites.keys()]
    .flatMap((id) => {
      const target = unit.value(id);
      const isTable = target?.kind === 'member' && target.object === call.result && target.property === table;
      return isTable ? (lastWriteTo(unit, id, name)?.value ?? []) : [];
    })
    .at(-1);
  const whole = lastWriteTo(unit, call.result, table)?.value;
  let method: Abstract | undefined;
  if (assigned !== undefined) method = program.evaluate({ unit, id: assigned });
  else if (whole !== undefined) method = program.property(program.evaluate({ unit, id: whole }), name);
  return method?.is === 'function' ? { ...method, receiver } : undefined;
}
