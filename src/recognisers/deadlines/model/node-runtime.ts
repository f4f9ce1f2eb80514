/** Decides whether a file runs on Node, and which version its project declares. */
import { webFrameworks } from '../../../catalog/index.ts';
import { ancestors, versionSatisfies, type PackageVersion } from '../../../link/bind/index.ts';
import type { FileUnit } from '../../../link/ir/index.ts';
import { defineQuery } from '../../../link/query/index.ts';
import type { Program } from '../../../link/values/index.ts';
import { conventionCalls, functionPlaceOf } from '../../../models/entries/index.ts';

/** The Node version from the nearest `.nvmrc` or `.node-version` if `engines.node` allows it, and otherwise `engines.node`. */
export function declaredNodeVersion(program: Program, unit: FileUnit): (PackageVersion & { readonly range: string }) | undefined {
  const engines = program.binder.nodeVersion(unit.path);
  const pinned = pinnedNode(program, program.binder.packageOf(unit.path));
  const range = pinned !== undefined && versionSatisfies(engines, pinned) !== 'no' ? pinned : engines?.range;
  return range !== undefined && runsOnNode(program, unit) ? { range, from: 'manifest' } : undefined;
}

const VERSION_FILES: readonly string[] = ['.nvmrc', '.node-version'];

/** The version in the nearest `.nvmrc` or `.node-version`. Undefined for an alias, such as `lts/*`. */
const pinnedNode = defineQuery((program: Program, home: string): string | undefined => {
  const [text = ''] = ancestors(home).flatMap((directory) =>
    VERSION_FILES.filter((name) => program.manifests?.listDirectory(directory)?.includes(name)).map((name) =>
      readFileInDirectory(program, directory, name),
    ),
  );
  return /^v?([1-9]\d?(?:\.[1-9]?\d){0,2})(?:\.x)?(?:\s|$)/m.exec(text)?.[1];
});

export function readFileInDirectory(program: Program, directory: string, name: string): string | undefined {
  return program.manifests?.readText(directory === '' ? name : `${directory}/${name}`);
}

export function runsOnNode(program: Program, unit: FileUnit): boolean {
  const hasOwnRuntime = functionPlaceOf(program, unit.path)?.platform.hasOwnRuntime === true && !unit.facts.directives.includes('use node');
  const servesWithDeno = conventionCalls(program, unit).some(({ convention }) => convention.id === 'deno');
  const isEdge = declaresEdgeRuntime(program, unit) || hasRuntimeManifest(program, program.binder.packageOf(unit.path));
  return !hasOwnRuntime && !servesWithDeno && !isEdge;
}

/** The Next.js conventions `export const runtime = 'edge'` and `export const config = { runtime: 'edge' }`. */
function declaresEdgeRuntime(program: Program, unit: FileUnit): boolean {
  return unit.facts.exports.some((entry) => {
    if (entry.kind !== 'value' || (entry.name !== 'runtime' && entry.name !== 'config')) return false;
    const value = program.evaluate({ unit, id: entry.value });
    const runtime = entry.name === 'config' ? program.property(value, 'runtime') : value;
    return runtime.is === 'constant' && (runtime.value === 'edge' || runtime.value === 'experimental-edge');
  });
}

/** The package has a manifest such as `wrangler.toml` or `deno.json`. */
const hasRuntimeManifest = defineQuery((program: Program, directory: string): boolean => {
  const names = program.manifests?.listDirectory(directory) ?? [];
  return names.some((name) => webFrameworks.workerManifest.test(name) || webFrameworks.denoManifest.test(name));
});
