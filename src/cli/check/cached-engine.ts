import { cacheDirectory, ResultCache } from '../../cache/index.ts';
import { createFileHost, isHeapWarning, portablePath, type DiskHost, type FileSystem } from '../../discover/index.ts';
import type { AnalysisRequest } from '../../engine/request.ts';
import type { Analysis } from '../../engine/result.ts';
import type { StageCache } from '../../engine/stages.ts';
import { visible } from '../../report/index.ts';
import type { SettingsTree } from '../../settings/index.ts';
import type { Io } from '../io.ts';
import type { Session } from '../session.ts';

export interface CacheFlags {
  readonly cache?: boolean;
  readonly cacheLocation?: string;
}

/** What is analysed in place of the work tree. */
interface Tree {
  readonly fileSystem?: FileSystem;
  /** The cache cannot watch settings from another tree, so with them it serves only the facts of files. */
  readonly settings?: SettingsTree | undefined;
}

/** A session that loads the engine only on a cache miss. A cached analysis has no `sites`, so it cannot serve a review. */
export function withCache(session: Session, { cache = true, cacheLocation }: CacheFlags, tree: Tree = {}): Session {
  if (!cache) return session;
  const analyse = (options: AnalysisRequest): Promise<Analysis> => analyseCached(options, cacheLocation, session, tree);
  return { ...session, engine: () => Promise.resolve({ analyse }) };
}

async function analyseCached(
  options: AnalysisRequest,
  given: string | undefined,
  { io, engine, config }: Session,
  { fileSystem, settings }: Tree,
): Promise<Analysis> {
  const { root } = options;
  const directory = cacheDirectory({ root, cwd: io.cwd, env: io.env, given, fallback: io.cacheDirectory });
  // Unsaved text is seldom checked twice.
  if (directory === undefined || options.buffers !== undefined) return (await engine()).analyse(options);

  const host = createFileHost(root, { watch: fileSystem === undefined, fileSystem });
  const open = (request: AnalysisRequest): ResultCache<Analysis> => new ResultCache(directory, host, keyOf(request, config));
  const cache = open(options);
  // The merge base is often what the previous run checked in full.
  const { subset, ...wholeRun } = options;
  const acceptsWholeRun = subset?.isForPairing === true && subset.hotspotsAnsweredBy === 'all-files';
  const stored = settings ? undefined : (cache.load() ?? (acceptsWholeRun ? open(wholeRun).load() : undefined));
  if (stored !== undefined) return { ...stored, root };

  const stages = settings ? { ...withoutStages(host, settings), storedFacts: cache.storedFacts } : cache;
  const analysis = await (await engine()).analyse(options, stages);
  if (settings || analysis.warnings.some(isHeapWarning)) cache.flush();
  else cache.save({ ...analysis, root: '', sites: [] });
  await warnIfUnwritable(cache, directory, io);
  return analysis;
}

/** A read-only home directory is normal in containers; a directory that the user named should work. */
export async function warnIfUnwritable({ problem }: { readonly problem: string | undefined }, directory: string, io: Io): Promise<void> {
  if (problem === undefined || directory === io.cacheDirectory) return;
  await io.stderr.write(`fallacies: results are not cached: cannot write to ${visible(directory)} (${problem})\n`);
}

/** Gives the engine its files and settings, and stores nothing. */
export function withoutStages(host: DiskHost, settings: SettingsTree | undefined): StageCache {
  return { host, ...(settings && { settings }), stage: ({ compute }) => compute() };
}

function keyOf(request: AnalysisRequest, config: string | undefined): object {
  const entries = Object.entries(request).filter(([name]) => !['root', 'onProgress', 'workers'].includes(name));
  return config === undefined ? entries : [...entries, ['config', portablePath(request.root, config)]];
}
