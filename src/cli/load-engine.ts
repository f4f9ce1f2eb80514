import type { FactsCache } from '../engine/facts-cache.ts';
import type { AnalysisRequest } from '../engine/request.ts';
import type { Analysis } from '../engine/result.ts';
import type { StageCache } from '../engine/stages.ts';

export interface Engine {
  readonly analyse: (options: AnalysisRequest, cache?: StageCache, facts?: FactsCache) => Promise<Analysis>;
}

/** Loaded when a command needs it: help, rules and explain do not. */
export async function loadEngine(): Promise<Engine> {
  return import('../engine/analyse.ts');
}
