import type { CallEvent, FileUnit } from '../../link/ir/index.ts';
import { variableNamesOf } from '../../link/values/index.ts';
import type { Entry } from './entries.ts';

const longestName = 80;

/** The display name of an entry point: `app.post /orders`, `router.post documents.list` or `mutation cancelOrder`. */
export function nameOfEntry(unit: FileUnit, { what, paths: [path], call, label }: Entry): string {
  if (label !== undefined) return label;
  const first = unit.argument(call, 0);
  const given =
    path ?? (first?.kind === 'constant' && typeof first.value === 'string' && first.value.length <= longestName ? first.value : undefined);
  if (given !== undefined && given !== '') return `${what} ${given}`;
  const own = call && ownName(unit, call);
  // A chain such as `procedure.input(schema).use(guard).mutation(…)` is named after its last method.
  return call === undefined || own === undefined ? what : `${call.construct ? what : unit.callName(call) || what} ${own}`;
}

/** The name of the method or class that the call decorates, or else of the property or variable that holds its result. */
export function ownName(unit: FileUnit, { result }: CallEvent): string | undefined {
  const decorated =
    unit.facts.functions.find(({ decorators }) => decorators.includes(result)) ??
    unit.facts.classes.find(({ decorators }) => decorators.includes(result));
  const [key] = unit.index.objects.flatMap(({ members }) =>
    members.flatMap((member) =>
      member.kind === 'property' && member.value === result && typeof member.key === 'string' ? [member.key] : [],
    ),
  );
  return decorated?.name ?? key ?? variableNamesOf(unit, result)[0];
}

export function handlerName({ handlers }: Entry): string | undefined {
  const handler = handlers.at(-1);
  const { name, class: id } = handler?.unit.function(handler.function) ?? {};
  const owner = handler?.unit.class(id)?.name;
  return name !== undefined && owner !== undefined ? `${owner}.${name}` : name;
}
