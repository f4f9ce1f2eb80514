export { Modules } from './modules.ts';
export { pruneUnused, unusedCodeIn, type UnusedCode } from './unused.ts';
export type { FileJudgements, LinkedProgram } from './input.ts';
