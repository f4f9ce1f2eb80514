/** Reads the liveness probes for a source file from the manifests under its nearest ancestor directory that has any. */
import { MANIFEST_FOLDER, NON_MANIFEST_YAML } from '../../link/heuristics/index.ts';
import { defineQuery, exceeds } from '../../link/query/index.ts';
import { ownProperty, type ManifestHost, type Program } from '../../link/values/index.ts';

export interface Probe {
  readonly path: string;
  /** The manifest that declares the probe. */
  readonly file: string;
}

export function nearestProbes(program: Program, path: string): readonly Probe[] {
  const { manifests } = program;
  if (manifests === undefined) return [];
  const parts = path.split('/').slice(0, -1);
  for (let length = parts.length; length >= 0; length -= 1) {
    const directory = parts.slice(0, length).join('/');
    const found = probesUnder(program, directory, manifests);
    if (found.length > 0) return ifSamePath(found);
  }
  return [];
}

/** Probes with different paths belong to different services. The service of this file is then unknown, so none is returned. */
function ifSamePath(probes: readonly Probe[]): readonly Probe[] {
  return new Set(probes.map(({ path }) => path)).size === 1 ? probes : [];
}

const probesUnder = defineQuery((_program: Program, directory: string, host: ManifestHost): readonly Probe[] => {
  return filesUnder(host, directory).flatMap((file) => probesIn(host, file));
});

function filesUnder(host: ManifestHost, root: string): readonly string[] {
  const found: string[] = [];
  const pending: { directory: string; depth: number }[] = [{ directory: root, depth: 0 }];
  for (const { directory, depth } of pending) {
    for (const name of host.listDirectory(directory) ?? []) {
      const path = directory === '' ? name : `${directory}/${name}`;
      if (/\.ya?ml$/i.test(name)) {
        if (!NON_MANIFEST_YAML.test(name)) found.push(path);
      } else if (!name.includes('.', 1) && (depth > 0 || MANIFEST_FOLDER.test(name)) && !exceeds(depth + 1, 'topology.probeFolders')) {
        pending.push({ directory: path, depth: depth + 1 });
      }
      if (exceeds(found.length + 1, 'topology.probeFiles') || exceeds(pending.length, 'topology.probeFiles')) return found.sort();
    }
  }
  return found.sort();
}

function probesIn(host: ManifestHost, file: string): readonly Probe[] {
  const text = host.readText(file);
  if (text === undefined || !text.includes('livenessProbe') || exceeds(text.length, 'topology.probeFileSize')) return [];
  return host
    .readDocuments(file)
    .flatMap((document) => probePathsIn(document, 0))
    .map((path) => ({ path, file }));
}

/** Searches the whole document, so that it finds probes in the values of a Helm chart as well as in workloads. */
function probePathsIn(node: unknown, depth: number): readonly string[] {
  if (typeof node !== 'object' || node === null || exceeds(depth, 'topology.probeNesting')) return [];
  if (Array.isArray(node)) return node.flatMap((one) => probePathsIn(one, depth + 1));
  return Object.entries(node).flatMap(([key, value]) => (key === 'livenessProbe' ? pathOfProbe(value) : probePathsIn(value, depth + 1)));
}

function pathOfProbe(probe: unknown): readonly string[] {
  const path = ownProperty(ownProperty(probe, 'httpGet'), 'path') ?? ownProperty(probe, 'path');
  return typeof path === 'string' && path.startsWith('/') ? [path.split('?')[0] ?? path] : [];
}
