export { buildSystem } from './build-system.ts';
export { indexCode } from './code-index.ts';
export { findDecisionRecords } from './decision-records.ts';
export { listedEntries, qualified, qualifiersOf } from './entry-names.ts';
export { productionWorkloads } from './variants.ts';
export { shellOf, stopSignalOf } from './stopping.ts';
export type * from './model.ts';
export { configuredBindings } from './platforms/on-platform.ts';
export { isRunOnlyByOthers } from './shared-code.ts';
