/** Finds workspace packages that only front ends depend on. */
import type { FileContext } from '../../../rules/shared/core/finding.ts';
import { groupBy } from '../../base/group-by.ts';
import type { Package } from '../packages.ts';

interface FileWithContext {
  readonly path: string;
  readonly context: FileContext;
}

/**
 * The server files of packages that only browser or desktop packages depend on. Published packages are excluded because they may run
 * anywhere, and so are packages that serve requests themselves.
 */
export function inFrontEndDependencies(packageOf: (path: string) => Package, files: readonly FileWithContext[]): readonly string[] {
  const filesByPackage = groupBy(files, ({ path }) => packageOf(path));
  const has = (pkg: Package, context: FileContext): boolean => filesByPackage.get(pkg)?.some((file) => file.context === context) === true;
  const candidates = new Set([...filesByPackage.keys()].filter((pkg) => has(pkg, 'server')));
  const serves = (pkg: Package): boolean =>
    candidates.has(pkg) &&
    !frontEndOnly.has(pkg) &&
    (pkg.servesRequests === true || pkg.frameworks.size > 0 || pkg.kind === 'server' || pkg.kind === 'unknown');
  const frontEndOnly = new Set<Package>();
  for (let before = -1; frontEndOnly.size > before;) {
    before = frontEndOnly.size;
    for (const pkg of candidates) {
      const dependents = [...filesByPackage.keys()].filter(
        (other) => other !== pkg && pkg.name !== undefined && other.dependencies.includes(pkg.name),
      );
      const hasFrontEndDependent = dependents.some((other) => frontEndOnly.has(other) || has(other, 'browser'));
      if (hasFrontEndDependent && !pkg.published && !isStandaloneServer(pkg, dependents) && !dependents.some(serves)) frontEndOnly.add(pkg);
    }
  }
  return [...frontEndOnly].flatMap(
    (pkg) =>
      filesByPackage
        .get(pkg)
        ?.filter(({ context }) => context === 'server')
        .map(({ path }) => path) ?? [],
  );
}

/** A desktop application may also listen on a port, for example for a login callback. */
function isStandaloneServer({ servesRequests, isStartable }: Package, dependents: readonly Package[]): boolean {
  return servesRequests === true && (isStartable === true || !dependents.some(({ device }) => device === 'desktops'));
}
