import type { ContextHost } from './host.ts';

/** Fields by which a package says what others may import. */
export const ENTRIES = ['exports', 'main', 'module', 'types', 'files'];

/** Where nothing of these is asked for, nobody is served. */
export const ANSWERS = /^(express|koa|fastify|restify|polka|h3|hono|next|@nestjs\/core|@hapi\/hapi|@hono\/node-server|@apollo\/server|graphql-yoga|@trpc\/server|(@types\/)?aws-lambda|@middy\/core|firebase-functions|@azure\/functions|@google-cloud\/functions-framework|bull|bullmq|kafkajs|amqplib|ws|socket\.io)$/;

/** A manifest, as far as it tells where its package's code runs. */
export interface Manifest {
  readonly fields: Readonly<Record<string, unknown>>;
  readonly private: boolean;
  /** Others install it: what it asks for in development may be there for its own tests. */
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
  const published = !isPrivate && typeof manifest.name === 'string' && ENTRIES.some((entry) => manifest[entry] !== undefined) && !isForNeighbours(manifest);
  return all.length === 0 ? undefined : { fields: manifest, private: isPrivate, published, production, all };
}

/** Whoever installs a package cannot run its sources: the packages beside it import them. */
function isForNeighbours({ main, exports: given, publishConfig, files }: Readonly<Record<string, unknown>>): boolean {
  if (publishConfig !== undefined || (Array.isArray(files) && files.includes('dist'))) return false;
  const isSource = (path: string): boolean => /(?<!\.d)\.tsx?$/.test(path);
  const code = [main, given].flatMap((entry) => JSON.stringify(entry ?? '').match(/[\w./*-]+\.[cm]?[jt]sx?(?=")/g) ?? []);
  return isSource(String(main)) || (code.length > 0 && code.every(isSource));
}

export function fields(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : {};
}

export function names(value: unknown): string[] {
  return Object.keys(fields(value));
}
