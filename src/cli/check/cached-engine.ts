import { cacheDirectory, ResultCache } from '../../cache/index.ts';
import { createFileHost, portablePath, type FileSystem } from '../../discover/index.ts';
import type { Analysis, AnalysisOptions } from '../../engine/result.ts';
import { visible } from '../../report/index.ts';
import type { Engine } from '../load-engine.ts';
import type { Session } from '../session.ts';

export interface CacheFlags {
  readonly cache?: boolean;
  readonly cacheLocation?: string;
}

/** A session that loads the engine only on a cache miss. A cached analysis has no `sites`, so it cannot serve a review. */
export function withCache(session: Session, { cache = true, cacheLocation }: CacheFlags, fileSystem?: FileSystem): Session {
  if (!cache) return session;
  const analyse = (options: AnalysisOptions): Promise<Analysis> => analyseCached(options, cacheLocation, session, fileSystem);
  return { ...session, engine: () => Promise.resolve({ analyse }) };
}

async function analyseCached(
  options: AnalysisOptions,
  given: string | undefined,
  { io, engine, config }: Session,
  fileSystem: FileSystem | undefined,
): Promise<Analysis> {
  const { root } = options;
  const directory = cacheDirectory({ root, cwd: io.cwd, env: io.env, given, fallback: io.cacheDirectory });
  // Unsaved text is seldom checked twice.
  if (directory === undefined || options.buffers !== undefined) return (await engine()).analyse(options);

  const request = Object.entries(options).filter(([name]) => !['root', 'onProgress', 'workers'].includes(name));
  if (config !== undefined) request.push(['config', portablePath(root, config)]);
  const cache = new ResultCache<Analysis>(directory, createFileHost(root, { watch: fileSystem === undefined, fileSystem }), request);
  const stored = cache.load();
  if (stored !== undefined) return { ...stored, root };

  const analysis = await (await engine()).analyse(options, cache);
  cache.save({ ...analysis, root: '', sites: [] });
  // A read-only home directory is normal in containers; a directory that the user named should work.
  if (cache.problem !== undefined && directory !== io.cacheDirectory) {
    await io.stderr.write(`fallacies: results are not cached: cannot write to ${visible(directory)} (${cache.problem})\n`);
  }
  return analysis;
}

/** A session that gives the engine a cache for its facts, and neither loads nor stores the result. */
export function withStoredFacts(session: Session, { cache = true, cacheLocation }: CacheFlags, fileSystem: FileSystem): Session {
  if (!cache) return session;
  const { io, engine } = session;
  const analyse: Engine['analyse'] = async (options) => {
    const { root } = options;
    const directory = cacheDirectory({ root, cwd: io.cwd, env: io.env, given: cacheLocation, fallback: io.cacheDirectory });
    const opened = directory === undefined ? undefined : new ResultCache(directory, createFileHost(root, { fileSystem }), {});
    const analysis = await (await engine()).analyse(options, opened);
    opened?.flush();
    return analysis;
  };
  return { ...session, engine: () => Promise.resolve({ analyse }) };
}
