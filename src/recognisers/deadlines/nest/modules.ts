/** Finds NestJS modules that create a client by importing a library's module without options: `@Module({ imports: [HttpModule] })`. */
import type { ClientOperation, LibraryFacts, Operation } from '../../../catalog/schema.ts';
import { allUnits, callsTo } from '../../../link/callgraph/index.ts';
import type { FileUnit, ObjectMember, Span } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import { callees, instanceKind, type LibraryValue, type OperationCallee, type Program } from '../../../link/values/index.ts';
import type { RemoteCallee } from '../model/callees.ts';

export interface ModuleImport {
  readonly library: LibraryFacts;
  /** The catalog's name for the imported module: `HttpModule`. */
  readonly kind: string;
  readonly operation: ClientOperation;
  readonly span: Span;
  /** The call `HttpModule.register(…)`, unless the import has no options. */
  readonly creation: LibraryValue['creation'];
  /** The members of the object that is passed to `@Module`. */
  readonly metadata: readonly ObjectMember[];
}

/** The imports without options. */
export function moduleImportsIn(program: Program, unit: FileUnit): readonly ModuleImport[] {
  return clientModulesIn(program, unit).filter(({ creation }) => creation === undefined);
}

export const clientModulesIn = defineQuery(
  (program: Program, unit: FileUnit): readonly ModuleImport[] => {
    return unit.index.objects.flatMap(({ members }) => importsInMetadata(program, unit, members));
  },
  { initial: [] },
);

/**
 * Only the first mention of a module counts. In `{ imports: [HttpModule.register(…)], exports: [HttpModule] }` that is the `register`
 * call, which is an ordinary client site.
 */
function importsInMetadata(program: Program, unit: FileUnit, metadata: readonly ObjectMember[]): readonly ModuleImport[] {
  const byService = new Map<string, ModuleImport | undefined>();
  for (const member of metadata) {
    const array = member.kind === 'property' ? unit.value(member.value) : undefined;
    if (array?.kind !== 'array') continue;
    for (const { value, span } of array.elements) {
      const element = program.evaluate({ unit, id: value });
      if (element.is !== 'library') continue;
      const { library, kind, creation } = element;
      // `listed` describes the client that a module creates just by appearing in a list.
      const listed = library.kinds[kind]?.listed;
      const operation = creation === undefined ? listed : registration(program, element);
      const service = operation?.provides ?? listed?.provides;
      if (service === undefined || byService.has(service)) continue;
      byService.set(service, operation && { library, kind, operation, span, creation, metadata });
    }
  }
  return [...byService.values()].filter((entry) => entry !== undefined);
}

/** The operation behind the result of `HttpModule.register(…)`. */
function registration(program: Program, { creation }: LibraryValue): ClientOperation | undefined {
  const [callee] = creation === undefined ? [] : callees(program, creation);
  return callee?.is === 'operation' && callee.operation.is === 'client' ? callee.operation : undefined;
}

/** The catalog kind of the injectable service that a module operation provides. */
export function providedKind(library: LibraryFacts, operation: Operation): string | undefined {
  if (operation.is !== 'client' || operation.provides === undefined) return undefined;
  return instanceKind(library, library.exports[operation.provides] ?? operation.provides);
}

/** Whether the call is on an injected service, such as `HttpService`, that no analysed module provides. The call is then the site. */
export function isInjectedWithoutModule(program: Program, { on: receiver, library }: RemoteCallee): boolean {
  if (receiver?.injected !== true) return false;
  const members = Object.values(library.kinds).flatMap((kind) => [kind.listed, ...Object.values(kind.members ?? {})].flat());
  const isModuleService = members.some(
    (member) => member !== undefined && 'is' in member && providedKind(library, member) === receiver.kind,
  );
  return isModuleService && !isProvidedAnywhere(program, receiver.kind, library);
}

const isProvidedAnywhere = defineQuery(
  (program: Program, kind: string, library: LibraryFacts): boolean => {
    return allUnits(program).some((unit) => providesKind(program, unit, library, kind));
  },
  { initial: false, variant: (_program, _kind, library) => library.id },
);

/** Whether the file registers or imports a module that provides this kind of service. */
function providesKind(program: Program, unit: FileUnit, library: LibraryFacts, kind: string): boolean {
  const provides = (module: OperationCallee | ModuleImport): boolean =>
    module.library === library && providedKind(library, module.operation) === kind;
  const isRegistered = callsTo(program, unit, 'operation').some((call) =>
    callees(program, { unit, call }).some((callee) => callee.is === 'operation' && provides(callee)),
  );
  return isRegistered || moduleImportsIn(program, unit).some(provides);
}
