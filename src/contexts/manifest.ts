/** Reads the parts of a `package.json` that classification needs. */
import type { ContextHost } from './host.ts';

/** The fields that declare what can be imported from a package. */
export const ENTRY_FIELDS = ['exports', 'main', 'module', 'types', 'files'];

/** These describe an application that needs neither a start script nor a server dependency. */
export const APPLICATION_FILE = /^(?:main\.wasp(?:\.ts)?|deno\.jsonc?|wrangler\.(?:toml|jsonc?)|serverless\.ya?ml)$/;

export interface Manifest {
  readonly fields: Readonly<Record<string, unknown>>;
  readonly private: boolean;
  /** The package is published, so its development dependencies may exist only for its tests. */
  readonly published: boolean;
  readonly production: readonly string[];
  readonly all: readonly string[];
}

export function readManifest(host: ContextHost, path: string): Manifest | undefined {
  const data = host.isFile(path) ? host.readData(path) : undefined;
  if (data === undefined || !('value' in data)) return undefined;
  const manifest = fields(data.value);
  const production = names(manifest.dependencies);
  const all = [...production, ...names(manifest.peerDependencies), ...names(manifest.devDependencies)];
  const isPrivate = manifest.private === true;
  const published =
    !isPrivate &&
    typeof manifest.name === 'string' &&
    ENTRY_FIELDS.some((entry) => manifest[entry] !== undefined) &&
    !isWorkspaceOnly(manifest);
  return all.length === 0 ? undefined : { fields: manifest, private: isPrivate, published, production, all };
}

/** `"main": "src/index.ts"`: TypeScript entries work only for other packages of the same workspace. */
function isWorkspaceOnly({ main, exports: exported, publishConfig, files }: Readonly<Record<string, unknown>>): boolean {
  if (publishConfig !== undefined || (Array.isArray(files) && files.includes('dist'))) return false;
  const isSource = (path: string): boolean => /(?<!\.d)\.tsx?$/.test(path);
  const code = [main, exported].flatMap((entry) => JSON.stringify(entry ?? '').match(/[\w./*-]+\.[cm]?[jt]sx?(?=")/g) ?? []);
  return isSource(String(main)) || (code.length > 0 && code.every(isSource));
}

export function fields(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : {};
}

export function names(value: unknown): string[] {
  return Object.keys(fields(value));
}
