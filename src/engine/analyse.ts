import { createFileHost, type DiskHost } from '../discover/index.ts';
import type { FactsCache } from './facts-cache.ts';
import type { AnalysisRequest } from './request.ts';
import type { Analysis, AnalysisOptions } from './result.ts';
import type { ScanRecord } from './scan-record.ts';
import type { StageCache } from './stages.ts';
import { Workspace } from './workspace.ts';

/** Analyses a whole repository once: discover, classify, extract, link, judge. Analyses of similar trees can share `facts`. */
// oxlint-disable-next-line typescript/require-await -- the API is asynchronous even though the implementation is not
export async function analyse(request: AnalysisRequest, cache?: StageCache, facts?: FactsCache): Promise<Analysis> {
  return analyseSync(request, cache?.host ?? createFileHost(request.root), cache, facts);
}

/** The same without a promise. */
export function analyseSync({ subset, ...options }: AnalysisRequest, disk: DiskHost, cache?: StageCache, facts?: FactsCache): Analysis {
  const workspace = openOnce(options, disk, cache, facts);
  return subset === undefined ? workspace.judge() : workspace.revision.analyseFiles(subset);
}

/** Repeats only the scan of an earlier analysis. Gives the line count of each file if the rest of that analysis still holds. */
export function rescan(options: AnalysisOptions, cache: StageCache, record: ScanRecord): ReadonlyMap<string, number> | undefined {
  return openOnce(options, cache.host, cache).revision.rescan(record);
}

/** The workspace is used once, so it need not watch the files. */
function openOnce(options: AnalysisOptions, disk: DiskHost, cache?: StageCache, facts?: FactsCache): Workspace {
  return new Workspace(options, {
    files: { open: () => disk, poll: () => 'nothing' },
    openCache: () => cache,
    ...(facts && { facts }),
  });
}
