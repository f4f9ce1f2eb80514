export type { AnalysisLock } from './analysis-lock.ts';
export { keepCompiledCode } from './compiled-code.ts';
export { Recorder } from './recorder.ts';
export { ResultCache } from './result-cache.ts';
export { cacheDirectory, userCacheDirectory } from './location.ts';
