/** The platform that deploys a file as a function, for service discovery. */
import type { FileUnit } from '../../link/ir/index.ts';
import type { Program } from '../../link/values/index.ts';
import { backendOf, conventionCalls, conventionExports, entriesIn, functionPlaceOf, serverlessHostOf } from '../../models/entries/index.ts';
import type { FunctionHost } from './facts.ts';

export function functionHostOf(program: Program, unit: FileUnit): FunctionHost | undefined {
  const place = functionPlaceOf(program, unit.path);
  const hasHandlers = entriesIn(program, unit).length > 0;
  // `Deno.serve(app.fetch)` has no handler of its own.
  const isFunctionFile = place?.isEntry === true && place.files.scope === 'folder';
  if (!hasHandlers && !isFunctionFile) return undefined;
  const { prefix, manifest, platforms, isServerDeployed } = serverlessHostOf(program, unit.path);
  const project = prefix.slice(0, -1);
  const backend = backendOf(program, unit);
  if (backend !== undefined)
    return { platform: backend.id, directory: place?.folder ?? project, isBackend: true, manifest: place?.manifest };
  const exported = conventionExports(program, unit);
  if (place !== undefined && (isFunctionFile || exported.place?.convention.kind === 'platform')) {
    return { platform: place.platform.id, directory: place.project, isBackend: false, manifest: place.manifest };
  }
  // A dependency alone does not say where a whole application runs.
  const [platform] = platforms;
  if (platform === undefined || manifest === undefined) return undefined;
  const isFrameworkRoute =
    (exported.entries.length > 0 && exported.place?.convention.kind !== 'runtime') ||
    conventionCalls(program, unit).some(({ convention }) => convention.kind === 'framework');
  return isFrameworkRoute || isServerDeployed ? { platform: platform.id, directory: project, isBackend: false, manifest } : undefined;
}
