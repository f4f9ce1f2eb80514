import { createFileHost, type FileSystem } from '../../discover/index.ts';
import type { Analysis, AnalysisOptions } from '../../engine/result.ts';
import type { SettingsTree } from '../../settings/index.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { Engine } from '../load-engine.ts';
import type { Session } from '../session.ts';
import { withCache, withStoredFacts, type CacheFlags } from './cached-engine.ts';

/** An analysis that says where its files are, if they are not on disk. */
export interface SourcedAnalysis extends Analysis {
  readonly fileSystem?: FileSystem;
}

/** A session that analyses a snapshot. The cache cannot watch separate `settings`, so with them it supplies only facts. */
export function withSnapshot(session: Session, flags: CacheFlags, snapshot: Snapshot, settings?: SettingsTree): Session {
  const uncached = withEngine(session, async (options, cache) =>
    (await session.engine()).analyse(
      options,
      cache && !settings
        ? cache
        : {
            host: createFileHost(options.root, { fileSystem: snapshot }),
            ...(settings && { settings }),
            storedFacts: cache?.storedFacts,
            stage: ({ compute }) => compute(),
          },
    ),
  );
  const { engine } = settings ? withStoredFacts(uncached, flags, snapshot) : withCache(uncached, flags, snapshot);
  return withEngine(session, async (options: AnalysisOptions): Promise<SourcedAnalysis> => {
    try {
      return { ...(await (await engine()).analyse(options)), fileSystem: snapshot };
    } finally {
      snapshot.assertComplete();
    }
  });
}

function withEngine(session: Session, analyse: Engine['analyse']): Session {
  return { ...session, engine: () => Promise.resolve({ analyse }) };
}
