/** Objects that are filled with the models of an ORM at run time, such as the `models/index.js` that sequelize-cli generates. */
import type { ValueId } from '../../extract/file-facts.ts';
import { sameValue } from '../ir/same-value.ts';
import type { MemberWrite } from '../ir/file-index.ts';
import { choose, possibleValuesOf, type Abstract, type Ref } from './abstract.ts';
import { memberOf } from './catalog-index.ts';
import type { Program } from './program.ts';

/** The member under which a client keeps its models by name. */
const MODELS = 'models';

/** Resolves `db.Order` after `const model = define(sequelize); db[model.name] = model` as `sequelize.models.Order`. */
export function registeredModel(program: Program, registry: Ref, name: string): Abstract | undefined {
  const models = registry.unit
    .writesTo(registry.id)
    .flatMap((write) => inputsOfNamedValue(registry, write))
    .flatMap((id) => possibleValuesOf(program.evaluate({ ...registry, id })))
    .filter((client) => client.is === 'library' && keepsModels(memberOf(client.library, client.kind, MODELS)))
    .map((client) => program.property(program.property(client, MODELS), name))
    .filter(({ is }) => is === 'library');
  return models.length > 0 ? choose(models) : undefined;
}

function keepsModels(member: ReturnType<typeof memberOf>): boolean {
  return member !== undefined && 'kind' in member && member.kind === MODELS;
}

/** For `registry[value.name] = value`, the arguments and the receiver of the call that made the value. */
function inputsOfNamedValue({ unit }: Ref, { property, event }: MemberWrite): readonly ValueId[] {
  if (typeof property === 'string' || event.value === undefined) return [];
  const { values, calls } = unit.facts;
  const key = values[property];
  const made = values[event.value];
  if (key?.kind !== 'member' || key.property !== 'name' || made?.kind !== 'result' || !sameValue(unit, key.object, event.value)) return [];
  const call = calls[made.call];
  const callee = values[call?.callee ?? -1];
  return [...(call?.arguments.map(({ value }) => value) ?? []), ...(callee?.kind === 'member' ? [callee.object] : [])];
}
