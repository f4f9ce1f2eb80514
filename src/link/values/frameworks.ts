/** The web frameworks that a file may use, and their routers. */
import type { LibraryFacts } from '../../catalog/schema.ts';
import type { FileUnit } from '../ir/unit.ts';
import { defineLocalQuery, defineQuery } from '../query/query.ts';
import type { Abstract, InstanceValue, LibraryValue } from './abstract.ts';
import type { CatalogIndex } from './catalog-index.ts';
import type { Program } from './program.ts';

export const webFrameworksOf = defineLocalQuery(({ libraries }: CatalogIndex): readonly LibraryFacts[] =>
  libraries.filter(({ routing }) => routing !== undefined),
);

/** The web frameworks that the file imports or that its package depends on. */
export const frameworksUsedBy = defineQuery((program: Program, { path, facts }: FileUnit): readonly LibraryFacts[] => {
  const isUsed = (name: string): boolean =>
    facts.imports.some(({ specifier }) => specifier === name) || program.binder.packageVersion(path, name) !== undefined;
  return webFrameworksOf(program.catalog).filter(({ packages, routing }) => [...packages, ...(routing?.companions ?? [])].some(isUsed));
});

export function isRouter(value: Abstract | undefined): value is LibraryValue {
  const router = value?.is === 'library' ? value.library.routing?.router : undefined;
  return value?.is === 'library' && router !== undefined && (value.kind === router || value.library.kinds[value.kind]?.extends === router);
}

/** The routers that a chain of calls passes through, starting with the original one. */
export function chainOfRouter(router: LibraryValue): readonly LibraryValue[] {
  const chain = [router];
  for (let at = router.from; isRouter(at); at = at.from) chain.push(at);
  return chain.reverse();
}

export function originOf(router: LibraryValue): LibraryValue {
  return chainOfRouter(router)[0] ?? router;
}

/** Records the owning instance on a router that is created inside a class. */
export function withOwner(member: Abstract, owner: InstanceValue): Abstract {
  if (!isRouter(member) || member.owner !== undefined || member.creation === undefined) return member;
  const { unit, call } = member.creation;
  return unit.function(call.function)?.class === undefined ? member : { ...member, owner };
}
