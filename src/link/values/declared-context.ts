/** Resolves clients on a handler's context from the type that its framework was given: `ctx.db` after `initTRPC.context<Context>()`. */
import type { TypeFacts } from '../../extract/file-facts.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery } from '../query/query.ts';
import { possibleValuesOf, type Abstract, type ParameterValue } from './abstract.ts';
import { libraryCalleeOf } from './callee.ts';
import type { CatalogIndex } from './catalog-index.ts';
import type { Program } from './program.ts';
import { typedValue } from './typed.ts';

/** Other members stay unresolved, because middleware often replaces them. */
export function clientOnContext(program: Program, parameter: ParameterValue, name: string): Abstract | undefined {
  const { index, path } = parameter;
  if (index !== 0 || path.length !== 1 || !contextNames(program.catalog).has(path[0] ?? '')) return undefined;
  const context = declaredContext(program, parameter);
  const member = context && program.property(context, name);
  return member !== undefined && possibleValuesOf(member).some(({ is }) => is === 'library') ? member : undefined;
}

const contextNames = defineLocalQuery(({ libraries }: CatalogIndex): ReadonlySet<string> => {
  const kinds = libraries.filter(({ category }) => category === 'framework').flatMap((library) => Object.values(library.kinds));
  const members = kinds.flatMap((kind) => Object.values(kind.members ?? {}));
  return new Set(members.flatMap((member) => ('declaresContext' in member ? member.declaresContext : [])));
});

function declaredContext(program: Program, { unit, function: id, path }: ParameterValue): Abstract | undefined {
  const call = unit.passedTo(id)?.call;
  for (let builder = call && libraryCalleeOf(program, { unit, call })?.on; builder !== undefined; builder = builder.from) {
    const { creation } = builder;
    const type = creation?.call.typeArguments[0];
    if (creation === undefined || type === undefined) continue;
    const operation = libraryCalleeOf(program, creation)?.operation;
    if (operation?.is === 'value' && operation.declaresContext === path[0]) return contextOfType(program, creation.unit, type);
  }
  return undefined;
}

/** `typeof createContext` stands for what that function returns. */
function contextOfType(program: Program, unit: FileUnit, type: TypeFacts): Abstract | undefined {
  const [id] = type.query === true ? type.references : [];
  if (id === undefined) return typedValue(program, unit, type);
  const value = program.evaluate({ unit, id });
  return value.is === 'function' ? program.returns(value, undefined) : value;
}
