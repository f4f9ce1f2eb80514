/** The values that dotenv files, compose files and Kubernetes manifests give an environment variable. */
import { baseName, parseDotenv } from '../../link/bind/index.ts';
import { search } from '../../link/dataflow/index.ts';
import { DOTENV_FILE, MANIFEST_FILE, maySetEnvironment, NON_PRODUCTION_NAME } from '../../link/heuristics/index.ts';
import { defineQuery } from '../../link/query/index.ts';
import type { ManifestHost, Program } from '../../link/values/index.ts';

/** Stands for a part of a value that could not be resolved. */
export const HOLE = '\0';

export interface EnvironmentValue {
  readonly file: string;
  /** May hold credentials, so it must never reach a site. Undefined if the file could not be parsed. */
  readonly text: string | undefined;
}

interface Assignment extends EnvironmentValue {
  /** The names of the service, container or resource that gets the value. Absent in dotenv files. */
  readonly owners?: readonly string[];
}

/**
 * Every value that the variable may have in a source file, from the directories above it and their deployment directories.
 * A manifest outside the file's package counts if it names the package. Other manifests only count beside a dotenv file.
 */
export const environmentValues = defineQuery(findValues, { variant: (_program, _path, name) => name });

function findValues(program: Program, path: string, name: string): readonly EnvironmentValue[] {
  const { manifests: host } = program;
  if (host === undefined) return [];
  const parts = path.split('/');
  const files = new Set(parts.flatMap((_, length) => filesAt(program, parts.slice(0, length).join('/'), host)));
  const all = [...files].flatMap((file) => assignmentsIn(program, file, name, host));
  const home = program.binder.packageOf(path);
  const isOwn = ({ file, owners = [] }: Assignment): boolean =>
    home === '' || file.startsWith(`${home}/`) || [file, ...owners].some((owner) => delimited(owner).includes(delimited(baseName(home))));
  const isShared = ({ file, owners }: Assignment): boolean => owners === undefined && /^\.?env/.test(baseName(file));
  if (all.some((one) => one.owners !== undefined && isOwn(one))) return all.filter((one) => isOwn(one) || isShared(one));
  return all.some((one) => isOwn(one) || isShared(one)) ? all : [];
}

const delimited = (name: string): string => `-${name.toLowerCase().replace(/[^a-z\d]/g, '-')}-`;

const filesAt = defineQuery((_program: Program, directory: string, host: ManifestHost): readonly string[] => {
  const next = (folder: string): readonly string[] =>
    (host.listDirectory(folder) ?? [])
      .filter((name) => (folder === directory ? maySetEnvironment(name) : !NON_PRODUCTION_NAME.test(name)))
      .map((name) => (folder === '' ? name : `${folder}/${name}`));
  // A linked directory usually shares the listing of its target, and is then visited once.
  const { visited } = search([directory], { next, key: (path) => host.listDirectory(path) ?? path });
  return visited.filter((file) => DOTENV_FILE.test(baseName(file)) || MANIFEST_FILE.test(baseName(file)));
});

const assignmentsIn = defineQuery(
  (_program: Program, file: string, name: string, host: ManifestHost) => readAssignments(host, file, name),
  {
    variant: (_program, _file, name) => name,
  },
);

function readAssignments(host: ManifestHost, file: string, name: string): readonly Assignment[] {
  const source = host.readText(file);
  if (source?.includes(name) !== true) return [];
  if (DOTENV_FILE.test(baseName(file))) {
    const variables = new Map<string, string>();
    for (const entry of parseDotenv(source)) variables.set(entry.name, interpolate(entry.value ?? HOLE, variables));
    return variables.has(name) ? [{ file, text: variables.get(name) }] : [];
  }
  const documents = host.readDocuments(file);
  if (documents.length === 0) return assignmentsByLine(source, file, name);
  return documents.flatMap(environmentsOf).flatMap(({ variables, owners }) => {
    const text = valueIn(variables, name);
    return typeof text === 'string' ? [{ file, text: interpolate(text.trim(), new Map()), owners: owners.filter(isString) }] : [];
  });
}

/** Reads `NAME: value` lines from a file that is no valid YAML, such as a Helm template. Any other mention stays unresolved. */
function assignmentsByLine(source: string, file: string, name: string): readonly Assignment[] {
  const lines = source
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line.includes(name) && !line.startsWith('#'));
  return lines.map((line) => {
    const [entry] = parseDotenv(
      line
        .replace(/^- /, '')
        .replace(/^(\w+)\s*:/, '$1=')
        .replace(/\{\{[^{}]*\}\}/g, HOLE),
    );
    const isUrl = entry?.name === name && entry.value?.includes('://') === true;
    return { file, text: isUrl ? interpolate(entry.value, new Map()) : undefined, owners: [] };
  });
}

/** Variables that refer to each other can grow exponentially. */
const MAX_VALUE_LENGTH = 4096;

/** Expands `$NAME`, `${NAME}`, `${NAME:-default}` and `$(NAME)`. */
function interpolate(text: string, variables: ReadonlyMap<string, string>): string {
  if (text.length > MAX_VALUE_LENGTH) return HOLE;
  const expanded = text.replace(/\$(?:\w+|\(\w+\)|\{(?:[^{}]|\{[^{}]*\})*\})/g, (match) => {
    const [, name = '', fallback] = /^\$[{(]?(\w+)(?::?-(.*)\}$)?/.exec(match) ?? [];
    const value = variables.get(name) ?? '';
    if (value !== '') return value;
    return fallback === undefined ? HOLE : interpolate(fallback, variables);
  });
  return expanded.length > MAX_VALUE_LENGTH ? HOLE : expanded;
}

interface Environment {
  readonly variables: unknown;
  readonly owners: readonly unknown[];
}

/** The environment variables in a document: of compose services, of a workload's containers, or of a ConfigMap or Secret. */
function environmentsOf(document: unknown): readonly Environment[] {
  const { services, kind, metadata, spec, data, stringData } = fields(document);
  if (kind === undefined) {
    return Object.entries(fields(services)).map(([name, service]) => {
      const { environment, image, build } = fields(service);
      return { variables: environment, owners: [name, image, build, fields(build).context, fields(build).dockerfile] };
    });
  }
  const owners = [fields(metadata).name];
  if (kind === 'ConfigMap') return [{ variables: data, owners }];
  if (kind === 'Secret') {
    const decoded = Object.entries(fields(data)).map(([name, value]) => [name, isString(value) ? fromBase64(value) : ''] as const);
    return [{ variables: { ...Object.fromEntries(decoded), ...fields(stringData) }, owners }];
  }
  const workload = fields(fields(spec).jobTemplate).spec ?? spec;
  const { containers } = fields(fields(fields(workload).template).spec ?? workload);
  return [containers]
    .flat()
    .map(fields)
    .map(({ env, name, image }) => ({ variables: env, owners: [...owners, name, image] }));
}

/** Reads `NAME: value`, `- NAME=value` and `- { name: NAME, value }`. */
function valueIn(variables: unknown, name: string): unknown {
  if (!Array.isArray(variables)) return fields(variables)[name];
  const entry: unknown = variables.findLast((one) => (isString(one) ? one.startsWith(`${name}=`) : fields(one).name === name));
  return isString(entry) ? entry.slice(name.length + 1) : fields(entry).value;
}

/** The fields of a YAML map, including those merged in with `<<`. */
function fields(value: unknown): Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return {};
  const { '<<': merged, ...own } = value as Record<string, unknown>;
  return [merged]
    .flat()
    .map(fields)
    .reduce((all, base) => ({ ...base, ...all }), own);
}

const isString = (value: unknown): value is string => typeof value === 'string';
const fromBase64 = (text: string): string => Buffer.from(text, 'base64').toString();
