import type { GatheredPlaces } from '../../../checklist/evidence/index.ts';
import type { FileSystem } from '../../discover/index.ts';
import { FactsCache } from '../../engine/facts-cache.ts';
import type { AnalysisRequest } from '../../engine/request.ts';
import type { Snapshot } from '../git/snapshot.ts';
import type { Engine } from '../load-engine.ts';
import type { Session } from '../session.ts';
import type { CacheFlags } from '../cache-directory.ts';
import { withCache, type RecordedAnalysis, type Tree } from './cached-engine.ts';

/** An analysis that says where its files are, if they are not on disk. */
export interface SourcedAnalysis extends RecordedAnalysis {
  readonly fileSystem?: FileSystem;
  /** Only if the request asked for them. */
  readonly places?: GatheredPlaces;
}

/** A session that analyses a snapshot. The `settings` of `tree` replace its own. */
export function withSnapshot(session: Session, flags: CacheFlags, snapshot: Snapshot, tree: Tree = {}): Session {
  const { engine } = withCache(session, flags, { ...tree, fileSystem: snapshot });
  return withEngine(session, async (options: AnalysisRequest): Promise<SourcedAnalysis> => {
    try {
      return { ...(await (await engine()).analyse(options)), fileSystem: snapshot };
    } finally {
      snapshot.assertComplete();
    }
  });
}

/** A session whose analyses parse a file once, however many trees have it. */
export function withSharedFacts(session: Session): Session {
  const facts = new FactsCache();
  return withEngine(session, async (options, cache) => (await session.engine()).analyse(options, cache, facts));
}

/** A session that answers a request for places while the program is linked, so that a cache stores them with the findings. */
export function withPlaceSearch(session: Session): Session {
  return withEngine(session, async ({ places, ...options }, ...rest): Promise<SourcedAnalysis> => {
    const analysis = await (await session.engine()).analyse(options, ...rest);
    if (places === undefined) return analysis;
    const { gatherPlaces } = await import('../../../checklist/evidence/gather-places.ts');
    // The warnings are copied before the search, so a fault in it cannot fail `--strict-input`.
    return { ...analysis, places: gatherPlaces(analysis, places) };
  });
}

function withEngine(session: Session, analyse: Engine['analyse']): Session {
  return { ...session, engine: () => Promise.resolve({ analyse }) };
}
