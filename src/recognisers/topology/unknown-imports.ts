/** Imports behind which the analysis cannot see. */
import { filePosition, filesUsedBy, operationsIn } from '../../link/callgraph/index.ts';
import { LOCK_PACKAGE, QUEUE_PACKAGE, QUEUE_PRODUCT, type PackageKind } from '../../link/heuristics/index.ts';
import { isReturned, locate, type FileUnit } from '../../link/ir/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import { calleeOf, type Program } from '../../link/values/index.ts';
import type { PackageUse, UnknownImport } from './facts.ts';
import { ignoredModulesBehind } from './package-origin.ts';
import { isStandardMethod, isUnknownPackage, mayGivePromise, packageUsesIn } from './package-uses.ts';

/** `import './missing'`, generated clients, and uncatalogued packages by their names and their use. One for each package and kind. */
export function unknownImportsIn(program: Program, unit: FileUnit): readonly UnknownImport[] {
  const used = packageUsesIn(program, unit).flatMap((use) => use.kinds.flatMap((kind) => byUse(program, use, kind) ?? []));
  const found = new Map<string, UnknownImport>();
  for (const one of [...byName(program, unit), ...ignoredClients(program, unit), ...used]) {
    const key = `${one.kind} ${one.name}`;
    const { isOnlyByVerb, ...first } = found.get(key) ?? one;
    found.set(key, {
      ...first,
      ...(one.hasUnjudgedCalls && { hasUnjudgedCalls: true }),
      ...(isOnlyByVerb && one.isOnlyByVerb && { isOnlyByVerb }),
    });
  }
  return [...found.values()];
}

function byName(program: Program, unit: FileUnit): readonly UnknownImport[] {
  return unit.facts.imports
    .filter(({ typeOnly }) => !typeOnly)
    .flatMap(({ specifier, span }): UnknownImport[] => {
      const target = program.binder.resolve(unit.path, specifier);
      if (target.kind === 'unresolved' && target.internal) return [{ kind: 'missing', name: specifier, location: locate(unit, span) }];
      if (target.kind === 'file') {
        const senders = unjudgedSenders(program, target.path);
        return senders.length > 0 ? [{ kind: 'http', name: target.path, senders, location: locate(unit, span) }] : [];
      }
      if (target.kind !== 'package' || !isUnknownPackage(program, target.name)) return [];
      const { name } = target;
      const kind = LOCK_PACKAGE.test(name) ? 'lock' : QUEUE_PACKAGE.test(name) || QUEUE_PRODUCT.test(name) ? 'queue' : undefined;
      if (kind === undefined || (kind === 'lock' && declaresLock(program, unit.path, name))) return [];
      return [{ kind, name, location: locate(unit, span) }];
    });
}

/** `await stock.listItems()`, where `stock` comes from a module that git ignores. A call that is only returned may be `schema.parse(x)`. */
function ignoredClients(program: Program, unit: FileUnit): readonly UnknownImport[] {
  return unit.facts.calls
    .filter((call) => mayGivePromise(unit, call) && !isReturned(call) && !isStandardMethod(unit.callName(call)))
    .flatMap((call) =>
      ignoredModulesBehind(program, unit, call.callee)
        .filter(() => calleeOf(program, { unit, call }).is !== 'operation')
        .map((name): UnknownImport => ({ kind: 'http', name, isIgnored: true, location: locate(unit, call.span) })),
    );
}

/** For a module that is not judged, such as OpenAPI's output: the files of such code through which it sends requests. */
const unjudgedSenders = defineQuery(
  (program: Program, path: string): readonly string[] => {
    const isUnjudged = (unit: FileUnit | undefined): unit is FileUnit => unit !== undefined && filePosition(program, unit) === undefined;
    if (!isUnjudged(program.unit(path))) return [];
    return [...filesUsedBy(program, [path])]
      .map((used) => program.unit(used))
      .filter(isUnjudged)
      .filter((unit) =>
        [...operationsIn(program, unit, 'client'), ...operationsIn(program, unit, 'remote-call')].some(
          ({ callee }) => callee.library.category === 'http',
        ),
      )
      .map((unit) => unit.path);
  },
  { key: (_program, path) => path },
);

/** The operations of a `clients` entry that describe a use of each kind. `value` creates an object with declared methods. */
const DESCRIBED_BY: Readonly<Record<PackageKind, readonly PackageUse['declaredAs'][]>> = {
  queue: ['remote-call', 'client', 'value'],
  store: ['remote-call', 'client', 'value'],
  http: ['remote-call', 'client', 'value'],
  lock: ['lock', 'lock-section', 'unlock', 'value'],
  retry: ['retry'],
};

/** The settings cannot describe consumers or transactions, so a declared queue or store remains unknown apart from its calls. */
function byUse(program: Program, use: PackageUse, kind: PackageKind): UnknownImport | undefined {
  const { package: name, declaredAs, location } = use;
  const isDescribed = DESCRIBED_BY[kind].includes(declaredAs) || isDeclaredClass(program, use, kind);
  const unknown: UnknownImport = { kind, name, location, ...(kind === 'queue' && !use.namesMessaging && { isOnlyByVerb: true }) };
  if (!isDescribed) return { ...unknown, hasUnjudgedCalls: true };
  return kind === 'queue' || kind === 'store' ? unknown : undefined;
}

/** The base class of a declared client, or a retry policy whose method is declared. The calls of their methods are uses too. */
function isDeclaredClass(program: Program, { form, module, path, declaredAs, location }: PackageUse, kind: PackageKind): boolean {
  const library = program.own?.(location.path).find(({ title }) => title === module);
  const name = path.join('.') || 'default';
  if (kind === 'retry') return declaredAs === 'value' && Object.keys(library?.retries ?? {}).some((one) => one.startsWith(`${name}.`));
  return form === 'base' && kind !== 'lock' && library?.deadlines?.[name] !== undefined;
}

function declaresLock(program: Program, path: string, name: string): boolean {
  return (program.own?.(path) ?? []).some(({ packages, locks = {} }) => packages.includes(name) && Object.keys(locks).length > 0);
}
