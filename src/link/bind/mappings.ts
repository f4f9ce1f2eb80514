import { firstOf } from '../../base/first-of.ts';
import { resolvePath, resolveBuildOutput, type Project } from './resolve-path.ts';
import type { Manifest } from './manifest.ts';
import { join } from './paths.ts';
import { bestMatches, fillPattern } from './pattern.ts';

export type Mapped =
  | { readonly kind: 'file'; readonly path: string }
  /** A `paths` pattern matches the specifier, but no module exists at any of its targets, `places`. */
  | { readonly kind: 'claimed'; readonly places: readonly string[] };

/** Resolves a specifier through the tsconfigs' `paths` and `baseUrl`, then the manifests' `_moduleAliases`. Undefined if none applies. */
export function resolveMapped(
  project: Project,
  directory: string,
  text: string,
  configs = project.configs.above(directory),
): Mapped | undefined {
  const places: string[] = [];
  for (const { paths, baseUrl } of configs) {
    for (const { value: targets, star } of bestMatches(paths, text)) {
      const candidates = targets.map((target) => fillPattern(target, star));
      const found = firstOf(candidates, (place) => resolvePath(project, place) ?? resolveBuildOutput(project, place));
      if (found !== undefined) return { kind: 'file', path: found };
      // The pattern `*` also matches every package name, so a miss there does not mean that a project file is missing.
      if (star !== text) places.push(...candidates.filter((place) => !place.includes('node_modules')));
    }
    const based = baseUrl === undefined ? undefined : join(baseUrl, text);
    const found = based === undefined ? undefined : resolvePath(project, based);
    if (found !== undefined) return { kind: 'file', path: found };
  }
  const aliased = firstOf(project.manifests.above(directory), (manifest) => resolveModuleAlias(project, manifest, text));
  if (aliased !== undefined) return { kind: 'file', path: aliased };
  return places.length === 0 ? undefined : { kind: 'claimed', places };
}

function resolveModuleAlias(project: Project, { directory, aliases }: Manifest, text: string): string | undefined {
  return firstOf(aliases, ([alias, target]) => {
    if (text !== alias && !text.startsWith(`${alias}/`)) return undefined;
    const path = join(directory, target + text.slice(alias.length));
    return path === undefined ? undefined : (resolvePath(project, path) ?? resolveBuildOutput(project, path));
  });
}
