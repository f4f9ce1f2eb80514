export { Modules } from './modules.ts';
export { pruneUnused, searchDisuse, unusedCodeIn, type DisuseSearch, type UnusedCode } from './unused.ts';
export { computedSpecifiersOf } from './syntax/computed-imports.ts';
export type { FileJudgements, LinkedProgram } from './input.ts';
