import { createFileHost, type DiskHost } from '../discover/index.ts';
import type { FactsCache } from './facts-cache.ts';
import type { AnalysisRequest } from './request.ts';
import type { Analysis } from './result.ts';
import type { StageCache } from './stages.ts';
import { Workspace } from './workspace.ts';

/** Analyses a whole repository once: discover, classify, extract, link, judge. Analyses of similar trees can share `facts`. */
// oxlint-disable-next-line typescript/require-await -- the API is asynchronous even though the implementation is not
export async function analyse(request: AnalysisRequest, cache?: StageCache, facts?: FactsCache): Promise<Analysis> {
  return analyseSync(request, cache?.host ?? createFileHost(request.root), cache, facts);
}

/** The same without a promise. The workspace is used once, so it need not watch the files. */
export function analyseSync({ subset, ...options }: AnalysisRequest, disk: DiskHost, cache?: StageCache, facts?: FactsCache): Analysis {
  const workspace = new Workspace(options, {
    files: { open: () => disk, poll: () => 'nothing' },
    openCache: () => cache,
    ...(facts && { facts }),
  });
  return subset === undefined ? workspace.judge() : workspace.revision.analyseFiles(subset);
}
